// The whiteboard for system designs. The YAML is the only model: the server edits it, and draws it as SVG. These
// modules turn gestures into edits (board-edits.js), show them at once (board-scene.js), and send them (board-sync.js).
//
// No diagram library fits. Excalidraw and tldraw need React and a bundler. Cytoscape paints on a canvas, which screen
// readers can't read. maxGraph and JointJS bring their own model and renderer, but lessons, debriefs and pages without
// script need the same drawing from the server. There, Eclipse ELK does the layout, and the icons are Lucide's.
import { COMMANDS } from "./board-commands.js";
import { keepUnappliedEdits } from "./board-drafts.js";
import { hasDraft } from "./board-field.js";
import { acceptFiles } from "./board-import.js";
import { KeyInput } from "./board-keys.js";
import { PointerInput } from "./board-pointer.js";
import { showRoutes } from "./board-route.js";
import { Board } from "./board-state.js";

const TYPING_PAUSE = 400;

/** @param {import("./board-sync.js").Host} host */
export function openWhiteboard(host) {
  const board = new Board(host);
  new PointerInput(board);
  new KeyInput(board);
  acceptFiles(board);
  showRoutes(board);
  for (const button of board.root.querySelectorAll("button")) {
    const { tool, command } = button.dataset;
    button.addEventListener("click", (event) => {
      if (tool) board.useTool(tool);
      // After a real click, Space should pan, and not press the button again.
      if (tool || (command && event.detail > 0)) board.focus();
      if (command) COMMANDS[command](board);
    });
  }

  if (!board.queue.isSaved()) board.queue.run();
  if (host.drawing) keepUnappliedEdits(board, host.drawing);
  for (const type of ["input", "focusout"]) board.root.addEventListener(type, () => setTimeout(() => host.onStatus?.()));
  const isSaved = () => board.queue.isSaved() && board.inspector.unsent.size === 0 && !hasDraft();
  let timer = 0;
  return {
    isSaved,
    isSending: () => !board.queue.isIdle() || hasDraft(),
    /** Empty unless there are edits that the source doesn't have yet. */
    status() {
      if (board.queue.isWaiting) return "Not saved";
      if (board.inspector.unsent.size > 0 || hasDraft()) return "Editing…";
      return board.queue.unapplied.length > 0 ? "Saving…" : "";
    },
    notify: (/** @type {string} */ text) => board.notify(text),
    showState: () => board.showState(),
    save() {
      board.inspector.flush();
      return board.queue.run();
    },
    /** Draws the text once somebody has stopped typing in it. */
    drawSoon(millis = TYPING_PAUSE) {
      clearTimeout(timer);
      timer = setTimeout(() => !board.queue.isSaved() && board.queue.run(), millis);
    },
  };
}
