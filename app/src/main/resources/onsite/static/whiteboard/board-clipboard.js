// Copies and pastes the whiteboard's parts and notes, within one page.
import { say } from "../page.js";
import { numberedName, unusedNoteId } from "./board-edits.js";
import { overlap } from "./board-geometry.js";
import { CLIENTS, NOTE, boxOf, idOf, isShape } from "./board-scene.js";

/** @typedef {import("./board-state.js").Board} Board */
/** @typedef {import("./board-geometry.js").Box} Box */
/** @typedef {{shapes: {id: string, text: string, box: Box}[], source: string}} Copy the source is the design's YAML */

const GAP = 20;

/**
 * @param {Board} board
 * @returns {Copy | undefined} nothing unless a part or a note is selected
 */
export function copySelection(board) {
  const selected = board.selected().filter((item) => isShape(item) && idOf(item) !== CLIENTS);
  if (selected.length === 0) return undefined;
  const copy = { shapes: selected.map((item) => ({ id: idOf(item), text: item.dataset.text ?? "", box: boxOf(item) })), source: "" };
  board.queue.run(() => (copy.source = board.source.text())); // after the edits that are on their way
  return copy;
}

/**
 * Puts the copies in the first free space to the right of the originals, and selects them.
 * @param {Board} board
 * @param {Copy | undefined} copy
 */
export function paste(board, copy) {
  if (!copy) return;
  const taken = board.scene.shapes().map(boxOf);
  const boxes = copy.shapes.map(({ box }) => ({ ...box }));
  while (boxes.some((box) => taken.some((other) => overlap(box, other, GAP)))) {
    for (const box of boxes) box.x += GAP;
  }
  const originals = copy.shapes.map(({ id }) => id);
  const ids = copy.shapes.map(({ id, text }, i) => {
    const isNote = id.startsWith(NOTE);
    let unused = id;
    if (board.scene.find(id)) unused = isNote ? unusedNoteId(board) : numberedName(board, text.replace(/ \d+$/, ""), originals);
    board.scene.add(unused, isNote ? text : unused, boxes[i]);
    return unused;
  });
  board.send({
    what: "paste",
    original: originals,
    at: ids,
    x: boxes.map((box) => box.x),
    y: boxes.map((box) => box.y),
    // It may not be known until this edit's turn.
    get source() {
      return copy.source;
    },
  });
  board.select(ids);
  board.viewport.reveal(boxes[0]);
  board.focus();
  say("Pasted");
}
