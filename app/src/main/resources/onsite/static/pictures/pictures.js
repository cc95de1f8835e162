// Draws an input and its answers with the debugger's pictures. ExamplePictures.java writes the data, and
// content/problems/README.md describes the shapes and their options.
import { html } from "../shared/dom.js";
import { adjacencyList, adjacencyMatrix, edgeList, parents } from "./picture-graphs.js";
import { OVERSIZE, cells, grid, joinedLists, list, randomList, tree } from "./picture-scenes.js";
import { drawHeights, drawIntervals, makeNumberLine } from "../debugger/step-charts.js";

/** @typedef {{name: string, shape: string, options: Record<string, string>, value: any}} Figure */
/** @typedef {{input: Record<string, any>, figures: Figure[]}} PictureData */
/**
 * @typedef {object} Context
 * @property {Record<string, any>} input all arguments, by name
 * @property {Figure[]} peers the figures of the same shape, which share a scale
 * @property {number} room in pixels
 * @property {(node: unknown) => string[]} marksAt the arguments that name a node or an index
 * @property {(index: number) => string | undefined} labelAt
 */
/** @typedef {(figure: Figure, context: Context) => HTMLElement | undefined} Draw returns nothing for data that's too large or malformed */

const PARTS_MAX = 6;
const PADDING = 32;
/** A pane must change its width by this much before its pictures are drawn again. */
const REDRAW_PIXELS = 24;
/** With these, an empty value still has something to show, such as nodes without edges. */
const DRAWN_WHEN_EMPTY = ["edges", "cells", "joined-lists"];

/** @type {(figure: Figure, input: Context["input"]) => {start: number, end: number}[] | undefined} */
function intervalsOf({ value, options }, input) {
  /** @type {number[][]} */
  let pairs = value;
  if (options.until) pairs = [...value].map((start, i) => [start, input[options.until][i]]);
  else if (typeof value[0] === "number") pairs = [value];
  return pairs.every((pair) => pair.length === 2 && pair[0] <= pair[1]) ? pairs.map(([start, end]) => ({ start, end })) : undefined;
}

/** @type {Draw} */
function intervals(figure, { input, peers, room, labelAt }) {
  const line = makeNumberLine(peers.flatMap((peer) => intervalsOf(peer, input) ?? []), room);
  const labeled = intervalsOf(figure, input)?.map((interval, i) => ({ ...interval, note: labelAt(i) }));
  const drawn = labeled && drawIntervals(labeled, figure.options.ends === "closed", line);
  if (drawn && !line.isToScale) drawn.dataset.note = "not to scale";
  return drawn;
}

/** @type {Draw} */
function heights({ value, options }, { peers, room, marksAt }) {
  const tallest = Math.max(1, ...peers.flatMap((peer) => peer.value));
  return drawHeights(value, { tallest, areWalls: options.walls === "true", marksAt }, room);
}

/** The shapes that the debugger also recognizes in a running program. @type {Record<string, Draw>} */
const RECORDED_SHAPES = { tree, list, grid, "random-list": randomList, "joined-lists": joinedLists };
/** @type {Record<string, Draw>} */
const SHAPES =
  { ...RECORDED_SHAPES, cells, parents, intervals, heights, edges: edgeList, "adjacency-list": adjacencyList, "adjacency-matrix": adjacencyMatrix };

/** @type {(figure: Figure) => Figure[]} */
function partsOf(figure) {
  const { name, value, options } = figure;
  if (options.each !== "true" || !value.length) return [figure];
  return value.length > PARTS_MAX ? [] : [...value].map((part, i) => ({ ...figure, name: `${name}[${i}]`, value: part }));
}

/** @type {(name: string, note: string) => HTMLElement} */
const captionOf = (name, note) => html("figcaption", {}, html("code", {}, name), note);

/** Names the value in the caption, and moves the kind of picture into the text for screen readers. @type {(drawn: HTMLElement, figure: Figure) => void} */
function entitle(drawn, { name, shape, options }) {
  const caption = /** @type {Element} */ (drawn.firstElementChild);
  const picture = /** @type {Element} */ (drawn.querySelector("[aria-label]"));
  picture.setAttribute("aria-label", `${caption.textContent}. ${picture.getAttribute("aria-label")}.`);
  const names = [options.headA, options.headB, name, options.until].filter(Boolean);
  const notes = [options.note, drawn.dataset.note, shape === "random-list" && "each node shows index: value"].filter(Boolean);
  caption.replaceWith(captionOf(names.join(", "), notes.join(", ")));
}

/** @type {(figure: Figure, data: PictureData, room: number) => HTMLElement | undefined} */
function drawFigure(figure, { input, figures }, room) {
  const { name, shape, value, options } = figure;
  if (value === null || (value.length === 0 && !DRAWN_WHEN_EMPTY.includes(shape))) return html("figure", { "data-shape": shape }, captionOf(name, "empty"));
  const drawn = SHAPES[shape](figure, {
    input,
    room,
    peers: figures.filter((other) => other.shape === shape),
    // A node of a tree is written as [5].
    marksAt: (node) => (options.marks ?? "").split(" ").filter((mark) => [input[mark]].flat()[0] === node),
    labelAt: (index) => options.labels && String(input[options.labels][index]),
  });
  if (!drawn) return undefined;
  entitle(drawn, figure);
  drawn.dataset.shape = shape;
  const image = drawn.querySelector("svg");
  const width = Number(image?.getAttribute("width"));
  if (width <= room * OVERSIZE) image?.setAttribute("viewBox", `0 0 ${width} ${image.getAttribute("height")}`);
  return drawn;
}

/** @type {(data: PictureData, room: number) => HTMLElement | undefined} */
export function drawPictures({ input, figures }, room) {
  const parts = figures.flatMap(partsOf);
  const drawn = parts.map((figure) => drawFigure(figure, { input, figures: parts }, room));
  const panel = html("div", { class: "pictures still" }, ...drawn);
  return panel.querySelector(".viewport") ? panel : undefined;
}

/** The pictures of an input that the debugger can't tell from its variables. @type {(json: string, room: number) => HTMLElement | undefined} */
export function drawDeclared(json, room) {
  const { input, figures } = /** @type {PictureData} */ (JSON.parse(json));
  return drawPictures({ input, figures: figures.filter(({ shape }) => !(shape in RECORDED_SHAPES)) }, room);
}

/** @type {Promise<CSSStyleSheet | undefined> | undefined} */
let sharedSheet;

async function loadSheet() {
  const response = await fetch(new URL("../pictures.css", import.meta.url));
  return response.ok ? new CSSStyleSheet().replace(await response.text()) : undefined;
}

/**
 * Draws an <example-pictures> once it's visible. Its shadow tree leaves the page's HTML as it was served, so a
 * refresh can still tell which parts changed.
 * @param {HTMLElement} host
 */
export async function attachPictures(host) {
  if (host.shadowRoot) return;
  const shadow = host.attachShadow({ mode: "open" });
  let drawnWidth = 0;
  function fit() {
    const width = host.clientWidth;
    if (width && Math.abs(width - drawnWidth) >= REDRAW_PIXELS) {
      drawnWidth = width;
      shadow.querySelector(".pictures")?.remove();
      shadow.append(drawPictures(JSON.parse(host.dataset.json ?? ""), width - PADDING) ?? "");
    }
    for (const viewport of shadow.querySelectorAll(".viewport")) {
      if (viewport.scrollWidth > viewport.clientWidth) Object.assign(viewport, { tabIndex: 0, role: "group", ariaLabel: "Scrollable diagram" });
    }
  }
  const sheet = await (sharedSheet ??= loadSheet().catch(() => undefined));
  if (!sheet) return;
  shadow.adoptedStyleSheets = [sheet];
  // Drawing changes the height, which an observer mustn't do in its own frame.
  new ResizeObserver(() => requestAnimationFrame(fit)).observe(host);
}
