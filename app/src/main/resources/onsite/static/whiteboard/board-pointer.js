// Tells clicks, double clicks, drags and pinches on the whiteboard apart, for a mouse, a pen and fingers.
// A click on a part or the clients also dispatches `board-part` on the document, with the name in `detail.name`.
import { isTyping } from "../page.js";
import { addAt, editText, pickArrowEnd } from "./board-edits.js";
import { between, distance } from "./board-geometry.js";
import { carrying, connecting, moving, outlining, panning, selecting } from "./board-gestures.js";
import { canCall, idOf, isShape, itemAt } from "./board-scene.js";

/** @typedef {import("./board-geometry.js").Point} Point */
/** @typedef {import("./board-gestures.js").Gesture} Gesture */
/** @typedef {{event: PointerEvent, item: SVGElement | null, onHandle: boolean, tool?: string, gesture?: Gesture}} Press */

/** Pixels that a pointer may move during a click. */
const SLACK = { mouse: 4, touch: 10 };
const DOUBLE_CLICK_MILLIS = 500;
const MIDDLE_BUTTON = 1;

/** @type {(event: PointerEvent) => number} */
const slackOf = (event) => (event.pointerType === "mouse" ? SLACK.mouse : SLACK.touch);

export class PointerInput {
  /** @type {Map<number, Point>} the pointers that are down */
  #pointers = new Map();
  /** @type {Press | null} */
  #press = null;
  /** @type {PointerEvent | null} */
  #lastClick = null;

  /** @param {import("./board-state.js").Board} board */
  constructor(board) {
    this.board = board;
    const { stage } = board;
    stage.addEventListener("pointerdown", (event) => this.#down(event));
    for (const button of board.toolButtons) button.addEventListener("pointerdown", (event) => this.#down(event, button.dataset.tool));
    // After a tap, the browser would take the focus from the field that has just opened.
    stage.addEventListener("mousedown", (event) => !isTyping(event.target) && event.preventDefault());
    stage.addEventListener("touchend", (event) => !isTyping(event.target) && event.cancelable && event.preventDefault());
    stage.addEventListener("wheel", (event) => this.#wheel(event), { passive: false });
    document.addEventListener("pointermove", (event) => this.#move(event));
    document.addEventListener("pointerup", (event) => this.#up(event));
    for (const type of ["pointercancel", "contextmenu"]) document.addEventListener(type, () => this.#cancel());
    document.addEventListener("keydown", (event) => event.key === "Escape" && this.#cancel());
  }

  /**
   * @param {PointerEvent} event
   * @param {string} [tool] of the button that was pressed
   */
  #down(event, tool) {
    if (event.button > MIDDLE_BUTTON || isTyping(event.target)) return;
    if (event.isPrimary) this.#pointers.clear();
    this.#pointers.set(event.pointerId, event);
    if (this.#pointers.size > 1) return this.#cancel();
    this.board.stage.focus({ preventScroll: true });
    this.board.viewport.follows = false;
    this.board.hold();
    const onHandle = event.target instanceof Element && event.target.matches(".handle");
    this.#press = { event, item: itemAt(event.target), onHandle, tool };
  }

  /** @param {PointerEvent} event */
  #move(event) {
    const { viewport, stage, scene, caller } = this.board;
    const before = this.#pointers.get(event.pointerId);
    if (!before) {
      const start = caller && scene.find(caller);
      if (start) connecting(this.board, start).drag(viewport.toDrawing(event));
      return;
    }
    const other = [...this.#pointers.values()].find((each) => each !== before);
    this.#pointers.set(event.pointerId, event);
    if (other) {
      viewport.pan((event.x - before.x) / 2, (event.y - before.y) / 2);
      viewport.zoomBy(distance(event, other) / Math.max(1, distance(before, other)), viewport.toDrawing(between(event, other)));
    }
    const press = this.#press;
    if (press && !press.gesture && distance(event, press.event) > slackOf(event)) {
      stage.setPointerCapture(event.pointerId);
      press.gesture = this.#gestureFor(press);
    }
    press?.gesture?.drag(viewport.toDrawing(event));
  }

  /** @param {Press} press */
  #gestureFor({ event, item, onHandle, tool }) {
    const { board } = this;
    const start = board.viewport.toDrawing(event);
    if (tool) return carrying(board, tool);
    if (event.button === MIDDLE_BUTTON || board.stage.matches(".panning")) return panning(board, start);
    if (board.isPlacing()) return outlining(board, start);
    if (item && canCall(item) && (onHandle || board.tool === "arrow")) return connecting(board, item);
    if (item && isShape(item)) return moving(board, start, item);
    return selecting(board, start, event.shiftKey ? board.selection : []);
  }

  /** @param {PointerEvent} event */
  #up(event) {
    const press = this.#press;
    if (!this.#pointers.delete(event.pointerId) || !press) return;
    this.#press = null;
    this.board.scene.clearSketch();
    if (press.gesture) {
      this.#lastClick = null;
      press.gesture.drop?.(this.board.viewport.toDrawing(event));
    } else if (!press.tool && press.event.button !== MIDDLE_BUTTON) this.#click(press);
    this.board.release();
  }

  /** @param {Press} press */
  #click({ event, item, onHandle }) {
    const { board } = this;
    const at = board.viewport.toDrawing(event);
    const last = this.#lastClick;
    const isDouble = last && event.timeStamp - last.timeStamp < DOUBLE_CLICK_MILLIS && distance(event, last) < 2 * slackOf(event);
    this.#lastClick = null;
    board.notify("");
    if (board.isPlacing() || (!item && board.caller)) addAt(board, at, board.scene.find(board.caller));
    else if (item && (board.tool === "arrow" || onHandle)) pickArrowEnd(board, item);
    else if (item && (event.shiftKey || event.ctrlKey || event.metaKey)) board.toggle(idOf(item));
    else if (isDouble && item) editText(board, item);
    else if (isDouble) addAt(board, at);
    else {
      this.#lastClick = event;
      board.select(item ? [idOf(item)] : []);
      board.focus();
      if (item && canCall(item)) document.dispatchEvent(new CustomEvent("board-part", { bubbles: true, detail: { name: idOf(item) } }));
    }
  }

  #cancel() {
    if (!this.#press) return;
    this.#press = null;
    this.board.scene.clearSketch();
    this.board.release();
  }

  /**
   * Until somebody has clicked on the board, the wheel scrolls the page.
   * @param {WheelEvent} event
   */
  #wheel(event) {
    const { viewport, root } = this.board;
    const zooms = event.ctrlKey || event.metaKey; // so does a pinch on a trackpad
    if (isTyping(event.target) || (!zooms && !root.matches(":focus-within"))) return;
    event.preventDefault();
    const unit = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : 16;
    const [dx, dy] = [-event.deltaX * unit, -event.deltaY * unit];
    if (zooms) viewport.zoomBy(Math.exp(Math.max(-20, Math.min(20, dy)) / 100), viewport.toDrawing(event));
    else if (event.shiftKey) viewport.pan(dx || dy, 0);
    else viewport.pan(dx, dy);
  }
}
