// The whiteboard's selection and tool, and the moment at which the server's drawing replaces the page's.
import { byId } from "../shared/dom.js";
import { contains } from "./board-geometry.js";
import { Inspector } from "./board-inspector.js";
import { Scene, boxOf, idOf } from "./board-scene.js";
import { EditQueue } from "./board-sync.js";
import { Viewport } from "./board-viewport.js";

/** @typedef {import("./board-sync.js").Edit} Edit */

export class Board {
  root = byId("whiteboard");
  stage = byId("board");
  picture = /** @type {SVGSVGElement} */ (this.stage.querySelector("svg"));
  scene = new Scene(this.picture);
  viewport = new Viewport(this.stage, this.scene.group);
  inspector = new Inspector(byId("editing"), (edit, showRefusal) => this.send(edit, showRefusal));
  toolButtons = [...this.root.querySelectorAll("button")].filter((button) => button.dataset.tool);
  /** @type {string[]} */
  selection = [];
  tool = "select";
  /** The id of the part that the next arrow starts from; may be empty. */
  caller = "";
  #isHeld = false;

  /** @param {import("./board-sync.js").Host} host */
  constructor(host) {
    this.source = host.source;
    this.onStatus = host.onStatus;
    this.queue = new EditQueue(host, /** @type {HTMLElement} */ (this.root.cloneNode(true)), {
      onBusy: () => this.#report(),
      onIdle: () => {
        this.#render();
        this.#report();
      },
      onNotice: (text) => this.notify(text),
    });
    this.selection = this.scene.items().filter((item) => item.matches(".selected")).map(idOf);
    this.stage.role = "application"; // so that screen readers pass its keys on
    this.useTool("select");
    this.#render();
  }

  /**
   * @param {Edit} edit
   * @param {import("./board-sync.js").ShowRefusal} [showRefusal]
   */
  send(edit, showRefusal) {
    this.notify("");
    this.viewport.follows = false;
    this.queue.send(edit, showRefusal);
  }

  /** @param {string} text empty to hide the notice */
  notify(text) {
    Object.assign(byId("board-notice"), { textContent: text, hidden: !text });
    this.#report();
  }

  /** Keeps the server's drawings back while something is being dragged. */
  hold() {
    this.#isHeld = true;
  }

  release() {
    if (!this.#isHeld) return;
    this.#isHeld = false;
    this.#render();
  }

  /** Waits for the last edit, because an earlier drawing would take later edits back for a moment. */
  #render() {
    if (this.#isHeld || !this.queue.isIdle()) return;
    const hadFocus = this.root.contains(document.activeElement);
    this.#renderScene();
    this.select(this.selection.filter((id) => this.scene.find(id)));
    this.inspector.render(this.queue.readable);
    this.viewport.update();
    if (hadFocus && !this.root.contains(document.activeElement)) this.focus();
    this.showState();
  }

  showState() {
    const isSaved = !this.#isHeld && this.queue.isIdle() && (this.source.isSaved?.() ?? true);
    this.root.dataset.state = isSaved ? "saved" : "saving";
  }

  #report() {
    this.showState();
    this.onStatus?.();
  }

  /** If the selected part grows, the view follows what that pushes over its edge. */
  #renderScene() {
    const inSight = this.scene.shapes().filter((shape) => contains(this.viewport.box(), boxOf(shape)));
    const selected = this.single();
    const height = selected ? boxOf(selected).height : 0;
    this.scene.render(this.queue.readable);
    if (!selected || boxOf(selected).height <= height) return;
    for (const shape of [...inSight, selected]) this.viewport.reveal(boxOf(shape));
  }

  /** @param {string[]} ids */
  select(ids) {
    this.selection = [...new Set(ids)];
    for (const item of this.scene.items()) {
      const isSelected = ids.includes(idOf(item));
      item.classList.toggle("selected", isSelected);
      item.setAttribute("aria-pressed", String(isSelected));
    }
    this.inspector.select(this.selection.length === 1 ? ids[0] : "", this.queue.readable);
  }

  /** @param {string} id */
  toggle(id) {
    this.select(this.selection.includes(id) ? this.selection.filter((each) => each !== id) : [...this.selection, id]);
  }

  selected() {
    return this.selection.flatMap((id) => this.scene.find(id) ?? []);
  }

  /** The selection, if it's exactly one thing. */
  single() {
    return this.selection.length === 1 ? this.selected().at(0) : undefined;
  }

  focus() {
    (this.single() ?? this.stage).focus({ preventScroll: true });
  }

  /** @param {string} tool */
  useTool(tool) {
    this.tool = this.stage.dataset.using = tool;
    this.caller = "";
    this.scene.clearSketch();
    for (const button of this.toolButtons) button.ariaPressed = String(button.dataset.tool === tool);
  }

  /** Whether the tool adds a part or a note. */
  isPlacing() {
    return this.tool !== "select" && this.tool !== "arrow";
  }
}
