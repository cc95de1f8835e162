// The whiteboard's commands, which have a button in whiteboard.jte.
import { byId } from "../shared/dom.js";
import { removeSelection } from "./board-edits.js";
import { downloadSvg } from "./board-export.js";
import { overlap } from "./board-geometry.js";
import { boxOf } from "./board-scene.js";

/** @typedef {import("./board-state.js").Board} Board */

const ZOOM_STEP = 1.2;

/**
 * Undoes or redoes a step. If that moves a part out of sight, as after tidying up, the view follows.
 * @param {Board} board
 * @param {(queue: Board["queue"]) => unknown} step
 */
async function travel(board, step) {
  const countHidden = () => board.scene.shapes().filter((shape) => !overlap(boxOf(shape), board.viewport.box())).length;
  const before = countHidden();
  board.notify("");
  await board.queue.run(() => step(board.queue));
  if (countHidden() > before) board.viewport.fit();
}

/** @type {Record<string, (board: Board) => unknown>} */
export const COMMANDS = {
  undo: (board) => travel(board, board.source.undo),
  redo: (board) => travel(board, board.source.redo),
  remove: removeSelection,
  tidy(board) {
    board.send({ what: "tidy", x: board.stage.clientWidth, y: board.stage.clientHeight });
    board.viewport.follows = true;
  },
  zoomIn: ({ viewport }) => viewport.zoomBy(ZOOM_STEP),
  zoomOut: ({ viewport }) => viewport.zoomBy(1 / ZOOM_STEP),
  fit: ({ viewport }) => viewport.fit(),
  expand({ root, viewport }) {
    root.querySelector("[data-command=expand]")?.setAttribute("aria-pressed", String(root.classList.toggle("expanded")));
    viewport.fit();
  },
  open: () => byId("board-file").click(),
  async download({ queue }) {
    await queue.run();
    downloadSvg(/** @type {SVGSVGElement} */ (queue.readable.querySelector("svg.canvas")));
  },
  help: () => /** @type {HTMLDialogElement} */ (byId("board-keys")).showModal(),
};
