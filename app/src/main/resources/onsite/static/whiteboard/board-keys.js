// The whiteboard's keys, which shortcuts.jte lists. They only apply while the board has the focus, or the pointer.
import { isTyping } from "../page.js";
import { copySelection, paste } from "./board-clipboard.js";
import { COMMANDS } from "./board-commands.js";
import { addNext, editText, pickArrowEnd, removeSelection, savePositions } from "./board-edits.js";
import { importFile, importText } from "./board-import.js";
import { looksLikeDrawing } from "./board-import-text.js";
import { boxOf, canCall, idOf, isShape, itemAt } from "./board-scene.js";
import { shortcutKey } from "./board-shortcut.js";

/** @type {Record<string, number[]>} */
const DIRECTIONS = { ArrowRight: [1, 0], ArrowLeft: [-1, 0], ArrowDown: [0, 1], ArrowUp: [0, -1] };
/** @type {Record<string, string>} */
const COMMAND_KEYS = { delete: "remove", backspace: "remove", "+": "zoomIn", "=": "zoomIn", "-": "zoomOut", "!": "fit", f: "expand", "?": "help" };
const STEP = { small: 10, large: 50 };

export class KeyInput {
  /** @type {SVGElement[]} moved by a key that's still down, so that holding it makes one edit */
  #nudged = [];
  /** Whether S has started a selection of several, which Tab then leaves alone. */
  #isCollecting = false;
  /** @type {import("./board-clipboard.js").Copy | undefined} */
  #copied;
  /** Whether nothing can have reached the system's clipboard since the board's own copy. */
  #isCopyLatest = false;

  /** @param {import("./board-state.js").Board} board */
  constructor(board) {
    this.board = board;
    document.addEventListener("keydown", (event) => this.#down(event), true);
    document.addEventListener("keyup", () => this.#release());
    addEventListener("blur", () => this.#release());
    for (const type of ["blur", "copy", "cut"]) addEventListener(type, () => (this.#isCopyLatest = false));
    document.addEventListener("paste", (event) => this.#paste(event));
    board.stage.addEventListener("pointerdown", () => (this.#isCollecting = false));
    board.stage.addEventListener("focusin", ({ target }) => this.#follow(itemAt(target)));
  }

  /** @param {SVGElement | null} item the one that has the focus */
  #follow(item) {
    const { board } = this;
    if (!item || item === board.single()) return;
    board.viewport.reveal(boxOf(item));
    const caller = board.scene.find(board.caller);
    if (board.selection.length === 0) this.#isCollecting = false;
    if (caller) board.scene.sketchArrow(boxOf(caller), boxOf(item));
    else if (!this.#isCollecting) board.select([idOf(item)]);
  }

  /** @param {Element} target */
  #isPointedAt(target) {
    return target.matches("body, main") && this.board.root.matches(":hover");
  }

  /** @param {ClipboardEvent} event */
  #paste(event) {
    const { board } = this;
    // The event's own target follows the text selection, and not the focus.
    const target = document.activeElement ?? document.body;
    if (!(board.root.contains(target) || this.#isPointedAt(target)) || target.closest("dialog") || isTyping(target)) return;
    event.preventDefault();
    const text = event.clipboardData?.getData("text/plain") ?? "";
    const file = event.clipboardData?.files[0];
    if (looksLikeDrawing(text)) importText(board, text);
    else if (file) importFile(board, file);
    else if (this.#copied) paste(board, this.#copied);
    else if (text.trim()) importText(board, text);
  }

  /** @param {KeyboardEvent} event */
  #down(event) {
    const { board } = this;
    const target = /** @type {Element} */ (event.target);
    const isPointedAt = this.#isPointedAt(target);
    if (!(board.root.contains(target) || isPointedAt) || target.closest("dialog") || event.altKey) return;
    if (event.key === "Escape" && board.inspector.panel.contains(target)) return board.focus();
    const hasModifier = event.ctrlKey || event.metaKey;
    if (isTyping(target) && !(hasModifier && target.matches("select"))) return;
    if (target.matches("button") && ["Enter", " "].includes(event.key)) return;
    const key = shortcutKey(event);
    const action = hasModifier ? this.#chord(key, event) : this.#plain(key, event);
    if (!action) return;
    event.preventDefault();
    if (!DIRECTIONS[event.key]) this.#saveNudged();
    if (isPointedAt) board.focus();
    action();
  }

  /**
   * @param {string} key
   * @param {KeyboardEvent} event
   */
  #chord(key, { shiftKey }) {
    const { board } = this;
    const isOnText = !board.stage.matches(":focus-within") && getSelection()?.type === "Range";
    const canCopy = board.selection.length > 0 && !isOnText;
    switch ((shiftKey ? "Shift+" : "") + key.toLowerCase()) {
      case "z":
        return () => COMMANDS.undo(board);
      case "Shift+z":
        return () => COMMANDS.redo(board);
      case "a":
        return () => board.select(board.scene.shapes().map(idOf));
      case "c":
        return canCopy ? () => this.#copy() : undefined;
      case "x":
        return canCopy ? () => this.#cut() : undefined;
      case "v":
        return this.#isCopyLatest ? () => paste(board, this.#copied) : undefined; // or else the browser sends a paste event
      case "d":
        return () => paste(board, copySelection(board));
      default:
        return undefined;
    }
  }

  #copy() {
    this.#copied = copySelection(this.board) ?? this.#copied;
    this.#isCopyLatest = this.#copied !== undefined;
  }

  #cut() {
    this.#copy();
    removeSelection(this.board);
  }

  /**
   * @param {string} key
   * @param {KeyboardEvent} event
   */
  #plain(key, { shiftKey, target }) {
    const { board } = this;
    const item = itemAt(target) ?? board.single();
    const tool = board.toolButtons.find((button) => button.getAttribute("aria-keyshortcuts")?.split(" ").includes(key.toUpperCase()));
    const command = COMMAND_KEYS[key.toLowerCase()];
    if (tool) return () => tool.click();
    if (command) return () => COMMANDS[command](board);
    if (DIRECTIONS[key] && board.caller && item) return () => this.#focusNearest(item, DIRECTIONS[key]);
    if (DIRECTIONS[key]) return () => this.#nudge(DIRECTIONS[key], shiftKey ? STEP.large : STEP.small);
    return {
      " ": () => board.stage.classList.add("panning"),
      enter: () => this.#enter(item),
      f2: () => item && editText(board, item),
      escape: () => this.#escape(),
      n: () => addNext(board),
      c: () => item && pickArrowEnd(board, item),
      e: () => this.#openSettings(),
      s: () => item && this.#collect(item),
    }[key.toLowerCase()];
  }

  /** @param {SVGElement | undefined} item */
  #enter(item) {
    const { board } = this;
    if (!item || board.isPlacing()) addNext(board);
    else if (board.tool === "arrow") pickArrowEnd(board, item);
    else editText(board, item);
  }

  async #openSettings() {
    const { inspector, queue } = this.board;
    if (inspector.panel.childElementCount === 0) await queue.run(); // a new part's settings come from the server
    if (!isTyping(document.activeElement)) inspector.focus();
  }

  #escape() {
    const { board } = this;
    if (board.tool !== "select") board.useTool("select");
    else if (board.selection.length > 0) board.select([]);
    else if (board.root.matches(".expanded")) COMMANDS.expand(board);
    board.focus();
  }

  /** @param {SVGElement} item */
  #collect(item) {
    if (this.#isCollecting) this.board.toggle(idOf(item));
    this.#isCollecting = true;
  }

  /**
   * @param {SVGElement} item
   * @param {number[]} direction
   */
  #focusNearest(item, [right, down]) {
    const from = boxOf(item);
    const ranked = this.board.scene.shapes().flatMap((shape) => {
      const [dx, dy] = [boxOf(shape).x - from.x, boxOf(shape).y - from.y];
      const along = dx * right + dy * down;
      return along > 0 && canCall(shape) ? { shape, cost: along + 2 * Math.abs(dx * down + dy * right) } : [];
    });
    ranked.sort((a, b) => a.cost - b.cost).at(0)?.shape.focus({ preventScroll: true });
  }

  /**
   * @param {number[]} direction
   * @param {number} step
   */
  #nudge([right, down], step) {
    const { board } = this;
    const shapes = board.selected().filter(isShape);
    if (shapes.length === 0) return board.viewport.pan(-4 * step * right, -4 * step * down);
    this.#nudged = shapes;
    board.hold();
    for (const shape of shapes) board.scene.move(shape, { x: boxOf(shape).x + step * right, y: boxOf(shape).y + step * down });
    board.viewport.reveal(boxOf(shapes[0]));
  }

  #saveNudged() {
    if (this.#nudged.length === 0) return;
    savePositions(this.board, this.#nudged.splice(0));
    this.board.release();
  }

  #release() {
    this.board.stage.classList.remove("panning");
    this.#saveNudged();
  }
}
