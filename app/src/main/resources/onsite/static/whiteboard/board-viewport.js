// Pans and zooms the whiteboard.

/** @typedef {import("./board-geometry.js").Point} Point */
/** @typedef {import("./board-geometry.js").Box} Box */

const ZOOM_MIN = 0.15;
const ZOOM_MAX = 3;
const MARGIN = 16;

export class Viewport {
  left = 0;
  top = 0;
  zoom = 1;
  /** Whether it shows the whole drawing by itself, as it does until somebody works on the board. */
  follows = true;

  /**
   * @param {HTMLElement} stage
   * @param {SVGGElement} content
   */
  constructor(stage, content) {
    this.stage = stage;
    this.content = content;
    new ResizeObserver(() => this.update()).observe(stage);
  }

  update() {
    if (this.follows) this.fit();
    else this.#apply();
  }

  #apply() {
    const { width, height } = this.box();
    this.content.ownerSVGElement?.setAttribute("viewBox", `${this.left} ${this.top} ${width} ${height}`);
    // The grid and the text field are positioned with these.
    for (const name of /** @type {const} */ (["left", "top", "zoom"])) this.stage.style.setProperty(`--${name}`, String(this[name]));
  }

  /** The part of the drawing that's in view. */
  box() {
    const [width, height] = [this.stage.clientWidth / this.zoom, this.stage.clientHeight / this.zoom];
    return { x: this.left + width / 2, y: this.top + height / 2, width, height };
  }

  /** @param {Point} point in the window */
  toDrawing({ x, y }) {
    const corner = this.stage.getBoundingClientRect();
    return { x: this.left + (x - corner.x) / this.zoom, y: this.top + (y - corner.y) / this.zoom };
  }

  /**
   * Moves the drawing by screen pixels.
   * @param {number} dx
   * @param {number} dy
   */
  pan(dx, dy) {
    this.follows = false;
    this.left -= dx / this.zoom;
    this.top -= dy / this.zoom;
    this.#apply();
  }

  /**
   * @param {number} factor
   * @param {Point} fixed the point of the drawing that stays in place
   */
  zoomBy(factor, fixed = this.box()) {
    const before = this.zoom;
    this.zoom = Math.min(ZOOM_MAX, Math.max(ZOOM_MIN, before * factor));
    this.pan((fixed.x - this.left) * (before - this.zoom), (fixed.y - this.top) * (before - this.zoom));
  }

  fit() {
    const { clientWidth, clientHeight } = this.stage;
    const { x, y, width, height } = this.content.getBBox();
    if (clientWidth === 0 || width === 0) return;
    this.zoom = Math.max(ZOOM_MIN, Math.min(1, (clientWidth - MARGIN) / width, (clientHeight - MARGIN) / height));
    // An empty drawing starts in the corner, so that it has room to grow.
    const isEmpty = this.content.childElementCount === 1;
    this.left = isEmpty ? x - MARGIN : x + (width - clientWidth / this.zoom) / 2;
    this.top = isEmpty ? y - 2 * MARGIN : y + (height - clientHeight / this.zoom) / 2;
    this.#apply();
  }

  /**
   * Pans just enough to show a box.
   * @param {Box} box
   */
  reveal(box) {
    const view = this.box();
    /** @type {(offset: number, slack: number) => number} */
    const excess = (offset, slack) => Math.sign(offset) * Math.max(0, Math.abs(offset) - Math.max(0, slack / 2 - 4)) * this.zoom;
    this.pan(excess(view.x - box.x, view.width - box.width), excess(view.y - box.y, view.height - box.height));
  }
}
