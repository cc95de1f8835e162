// The shapes and arrows of canvas-svg.jte. Shows each edit at once, until the server's drawing of it arrives.
import { setAttributes, svg } from "../shared/dom.js";
import { morph } from "./board-dom.js";
import { NEW_PART, arrowPath } from "./board-geometry.js";

/** @typedef {import("./board-geometry.js").Point} Point */
/** @typedef {import("./board-geometry.js").Box} Box */

// These ids match DiagramLayout and DiagramNotes.
export const CLIENTS = "@clients";
export const NOTE = "@note ";

const HANDLE_GAP = 11;

/** @type {(item: SVGElement) => string} */
export const idOf = (item) => item.dataset.id ?? "";

/** @type {(item: SVGElement) => Box} */
export const boxOf = ({ dataset: { x, y, width = "0", height = "0" } }) => ({ x: Number(x), y: Number(y), width: Number(width), height: Number(height) });

/** @type {(target: EventTarget | null) => SVGElement | null} */
export const itemAt = (target) => (target instanceof Element ? target.closest("#board [data-id]") : null);

/** @type {(item: SVGElement) => boolean} */
export const isShape = (item) => "width" in item.dataset;

/** @type {(item: SVGElement) => boolean} */
export const canCall = (item) => isShape(item) && !idOf(item).startsWith(NOTE);

/** @type {(item: {dataset: DOMStringMap}) => boolean} */
export const touchesClients = ({ dataset }) => dataset.from === CLIENTS || dataset.to === CLIENTS;

/** @type {(path: string) => SVGElement} */
const wire = (path) => svg("path", { class: "wire", d: path, "marker-end": "url(#board-arrow)" });

/**
 * Turns a link into a button, and gives a part the dots that arrows start from.
 * @param {SVGElement} item
 */
function makeEditable(item) {
  const title = item.querySelector("title");
  item.removeAttribute("href");
  setAttributes(item, { role: "button", tabindex: 0, "aria-label": title?.textContent ?? item.dataset.text ?? "" });
  title?.remove();
  if (!canCall(item)) return item;
  const { width, height } = boxOf(item);
  const [x, y] = [width / 2 + HANDLE_GAP, height / 2 + HANDLE_GAP];
  item.prepend(svg("rect", { class: "halo", x: -x, y: -y, width: 2 * x, height: 2 * y, rx: 8 }));
  for (const [cx, cy] of [[x, 0], [0, y], [-x, 0], [0, -y]]) item.append(svg("circle", { class: "handle", cx, cy, r: 5 }));
  return item;
}

export class Scene {
  /** @param {SVGSVGElement} picture */
  constructor(picture) {
    this.group = /** @type {SVGGElement} */ (picture.querySelector("[data-scene]"));
    this.overlay = picture.appendChild(svg("g", { class: "gesture" }));
  }

  /** @param {Element} whiteboard as the server has drawn it */
  render(whiteboard) {
    const model = /** @type {SVGGElement} */ (whiteboard.querySelector("[data-scene]")?.cloneNode(true));
    const items = /** @type {SVGElement[]} */ ([...model.children]).map(makeEditable);
    model.replaceChildren(...items);
    morph(this.group, model);
  }

  items() {
    return /** @type {SVGElement[]} */ ([...this.group.children]);
  }

  shapes() {
    return this.items().filter(isShape);
  }

  /** @param {string | undefined} id */
  find(id) {
    const found = this.items().filter((item) => idOf(item) === id);
    return found.find(isShape) ?? found.at(0);
  }

  /** @param {string} id */
  #arrowsAt(id) {
    return this.items().filter(({ dataset }) => dataset.from === id || dataset.to === id);
  }

  /**
   * @param {string} id
   * @param {string} text
   * @param {Point} at
   */
  add(id, text, at) {
    const { width, height } = NEW_PART;
    const shell = svg("rect", { class: "shell", x: -width / 2, y: -height / 2, width, height, rx: 8 });
    const name = svg("text", { class: "in-name", y: 5, "text-anchor": "middle" }, text.slice(0, 18));
    const shape = svg("a", { "data-id": id, "data-text": text, "data-width": width, "data-height": height }, shell, name);
    if (id.startsWith(NOTE)) shape.classList.add("as-sticky");
    else shape.dataset.component = id;
    this.move(this.group.appendChild(makeEditable(shape)), at);
  }

  /**
   * @param {string} from
   * @param {string} to
   * @returns {string} the arrow's id
   */
  link(from, to) {
    const id = `${from}>${to}`;
    if (this.#arrowsAt(from).some((arrow) => arrow.dataset.to === to && idOf(arrow) === id)) return id;
    const ends = { "data-id": id, "data-from": from, "data-to": to };
    const arrow = svg("a", ends, svg("title", {}, `Call to ${to}`), svg("path", { class: "reach" }), wire(""));
    if (!touchesClients(arrow)) arrow.dataset.arrow = id;
    this.group.prepend(makeEditable(arrow));
    this.#straighten(arrow);
    return id;
  }

  /**
   * @param {SVGElement} shape
   * @param {Point} to
   */
  move(shape, { x, y }) {
    setAttributes(shape, { "data-x": x, "data-y": y, transform: `translate(${x} ${y})` });
    for (const arrow of this.#arrowsAt(idOf(shape))) this.#straighten(arrow);
  }

  /** @param {SVGElement} arrow */
  #straighten(arrow) {
    const [caller, callee] = [this.find(arrow.dataset.from), this.find(arrow.dataset.to)];
    if (!caller || !callee) return;
    const [from, to] = [boxOf(caller), boxOf(callee)];
    const [x, y] = [(from.x + to.x) / 2, (from.y + to.y) / 2];
    setAttributes(arrow, { "data-x": x, "data-y": y });
    for (const path of arrow.querySelectorAll("path")) path.setAttribute("d", arrowPath(from, to));
    arrow.querySelectorAll("text").forEach((row, i) => setAttributes(row, { x, y: y + 14 * i }));
  }

  /**
   * @param {SVGElement} part
   * @param {string} name
   */
  rename(part, name) {
    for (const { dataset } of this.#arrowsAt(idOf(part))) {
      dataset[dataset.from === idOf(part) ? "from" : "to"] = name;
      if (dataset.arrow || touchesClients({ dataset })) dataset.id = `${dataset.from}>${dataset.to}`;
      if (dataset.arrow) dataset.arrow = dataset.id;
    }
    Object.assign(part.dataset, { id: name, component: name, text: name });
    part.querySelectorAll(".in-name").forEach((row, i) => (row.textContent = i === 0 ? name : ""));
  }

  /** @param {SVGElement} item */
  remove(item) {
    for (const each of [item, ...this.#arrowsAt(idOf(item))]) each.remove();
  }

  /**
   * @param {Box} from
   * @param {Box} to
   */
  sketchArrow(from, to) {
    this.overlay.replaceChildren(wire(arrowPath(from, to)));
  }

  /** @param {Box} box */
  sketchBox({ x, y, width, height }) {
    this.overlay.replaceChildren(svg("rect", { x: x - width / 2, y: y - height / 2, width, height, rx: 4 }));
  }

  clearSketch() {
    this.overlay.replaceChildren();
  }
}
