// Lights up a request's route on the whiteboard. Any element of the page can name one, as JSON pairs of part names:
// data-route='[["@clients","Gateway"],["Gateway","Kafka"]]'. The board shows the route under the pointer, or else the one
// that has the focus, or else the first that has data-shown.
import { svg } from "../shared/dom.js";
import { arrowPath } from "./board-geometry.js";
import { boxOf, idOf } from "./board-scene.js";

/** @typedef {import("./board-state.js").Board} Board */
/** @typedef {import("./board-geometry.js").Point} Point */

/** In pixels. A step's number sits near the start of its arrow, and leaves the middle to the label. */
const NUMBER_AT = { fromStartMax: 36, fromMiddleMin: 18 };

/** @returns {string[][]} */
function currentSteps() {
  const innermost = (/** @type {string} */ state) => [...document.querySelectorAll(`[data-route]:${state}`)].at(-1);
  const element = innermost("hover") ?? innermost("focus-within") ?? document.querySelector("[data-route][data-shown]");
  try {
    return JSON.parse(element?.getAttribute("data-route") ?? "[]").filter(Array.isArray);
  } catch {
    return [];
  }
}

/**
 * @param {SVGPathElement} path
 * @param {boolean} isBackward whether the step goes against the path
 * @returns {Point}
 */
function numberPosition(path, isBackward) {
  const length = path.getTotalLength();
  const distance = Math.max(0, Math.min(NUMBER_AT.fromStartMax, length / 2 - NUMBER_AT.fromMiddleMin));
  return length > 0 ? path.getPointAtLength(isBackward ? length - distance : distance) : { x: 0, y: 0 };
}

/**
 * @param {Point} at
 * @param {number[]} numbers
 */
function badge({ x, y }, numbers) {
  const text = numbers.join(", ");
  const width = 13 + 7 * text.length;
  const shell = svg("rect", { x: -width / 2, y: -10, width, height: 20, rx: 10 });
  return svg("g", { class: "route-number", transform: `translate(${x} ${y})` }, shell, svg("text", { y: 4 }, text));
}

/**
 * @param {Board} board
 * @param {SVGElement} layer for the numbers and the missing arrows
 */
function draw({ scene, picture }, layer) {
  /** @type {Set<SVGElement>} */
  const lit = new Set();
  /** @type {Map<string, {at: Point, numbers: number[]}>} */
  const badges = new Map();
  /** @type {(from: SVGElement, to: SVGElement) => SVGElement[]} */
  const arrows = (from, to) => scene.items().filter(({ dataset }) => dataset.from === idOf(from) && dataset.to === idOf(to));
  layer.replaceChildren();
  currentSteps().forEach((names, i) => {
    const [from, to] = names.map((name) => scene.shapes().find((shape) => idOf(shape) === name));
    for (const shape of [from, to]) if (shape) lit.add(shape);
    if (!from || !to || from === to) return;
    const between = [...arrows(from, to), ...arrows(to, from)];
    for (const arrow of between) lit.add(arrow);
    const key = JSON.stringify(names);
    const earlier = badges.get(key);
    if (earlier) {
      earlier.numbers.push(i + 1);
      return;
    }
    const path = between.at(0)?.querySelector(".wire") ?? layer.appendChild(svg("path", { class: "route-gap", d: arrowPath(boxOf(from), boxOf(to)) }));
    badges.set(key, { at: numberPosition(/** @type {SVGPathElement} */ (path), between.at(0)?.dataset.from === idOf(to)), numbers: [i + 1] });
  });
  layer.append(...[...badges.values()].map(({ at, numbers }) => badge(at, numbers)));
  for (const item of scene.items()) item.classList.toggle("on-route", lit.has(item));
  picture.classList.toggle("has-route", lit.size > 0);
}

/** @param {Board} board */
export function showRoutes(board) {
  const layer = board.picture.appendChild(svg("g", { class: "route", "aria-hidden": "true" }));
  let frame = 0;
  function drawSoon() {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(() => draw(board, layer));
  }

  // Each drawing from the server resets the classes, and a drag moves the shapes.
  const observer = new MutationObserver((changes) => changes.some(({ target }) => target !== layer) && drawSoon());
  observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ["data-route", "data-shown"] });
  observer.observe(board.scene.group, { subtree: true, attributeFilter: ["class", "transform", "d"] });
  for (const type of ["pointerover", "pointerout", "focusin", "focusout"]) document.addEventListener(type, drawSoon);
  drawSoon();
}
