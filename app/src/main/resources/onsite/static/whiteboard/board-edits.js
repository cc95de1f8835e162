// The edits that people make on the whiteboard, whether by mouse, touch or keyboard.
import { say } from "../page.js";
import { NAME_MAX, openField } from "./board-field.js";
import { NEW_PART, aligned, freeSpot } from "./board-geometry.js";
import { CLIENTS, NOTE, boxOf, canCall, idOf, isShape, touchesClients } from "./board-scene.js";

/** @typedef {import("./board-state.js").Board} Board */
/** @typedef {import("./board-geometry.js").Point} Point */

/**
 * @param {Board} board
 * @param {string} name
 * @param {string[]} reserved
 */
export function numberedName({ scene }, name, reserved = []) {
  for (let i = 2; ; i++) {
    const numbered = `${name.slice(0, NAME_MAX - 4).trim()} ${i}`;
    if (!scene.find(numbered) && !reserved.includes(numbered)) return numbered;
  }
}

/** @type {(board: Board, name: string) => string} */
const unusedName = (board, name) => (board.scene.find(name) ? numberedName(board, name) : name);

/** @param {Board} board */
export function unusedNoteId({ scene }) {
  let number = 1;
  while (scene.find(NOTE + number)) number++;
  return NOTE + number;
}

/** @param {Board} board */
const arrowsFromClients = ({ scene }) => scene.items().filter(({ dataset }) => dataset.from === CLIENTS);

/**
 * Asks for a name, and adds what the current tool makes. Without a shape's tool, the name picks the kind.
 * @param {Board} board
 * @param {Point} point
 * @param {SVGElement} [caller]
 */
export function addAt(board, point, caller) {
  const { scene, tool } = board;
  const at = aligned(point, scene.shapes().map(boxOf));
  const button = board.isPlacing() ? board.toolButtons.find((each) => each.dataset.tool === tool) : undefined;
  const placeholder = button?.ariaLabel ?? undefined;
  const kind = button && tool !== "service" ? tool : "";
  board.useTool("select");
  board.viewport.reveal({ ...at, ...NEW_PART });
  if (tool === "note") return addNote(board, at);
  if (caller) scene.sketchArrow(boxOf(caller), { ...at, ...NEW_PART });
  openField(board.stage, { kind: "name", at, placeholder }, (typed, key) => {
    scene.clearSketch();
    const wanted = typed || (key === "Escape" ? "" : placeholder);
    if (!wanted) return;
    const name = unusedName(board, wanted);
    scene.add(name, name, at);
    const arrow = caller ? scene.link(idOf(caller), name) : "";
    board.send({ what: "create", name, kind, from: caller ? idOf(caller) : "", ...at });
    // The settings of a second arrow from the clients ask which requests take it.
    const asks = caller && idOf(caller) === CLIENTS && arrowsFromClients(board).length > 1 && key !== "Tab";
    board.select([asks ? arrow : name]);
    say(`Added ${name}`);
    if (key === "Tab") addNext(board);
    else if (key) board.focus();
  });
}

/**
 * Adds a part in free space. The selected part calls it.
 * @param {Board} board
 */
export function addNext(board) {
  const shapes = board.scene.shapes();
  const selected = shapes.length === 1 ? shapes[0] : board.single();
  const view = board.viewport.box();
  const at = freeSpot(selected ? boxOf(selected) : view, shapes.map(boxOf), view);
  addAt(board, at, selected && canCall(selected) ? selected : undefined);
}

/**
 * @param {Board} board
 * @param {Point} at
 */
function addNote(board, at) {
  openField(board.stage, { kind: "note", at }, (note, key) => {
    if (!note) return;
    const id = unusedNoteId(board);
    board.scene.add(id, note, at);
    board.send({ what: "note", at: id, note, ...at });
    board.select([id]);
    if (key) board.focus();
  });
}

/**
 * Renames a part, labels an arrow, or rewrites a note.
 * @param {Board} board
 * @param {SVGElement} item
 */
export function editText(board, item) {
  const { text = "", component, from = "", to = "" } = item.dataset;
  const arrow = item.dataset.arrow || touchesClients(item);
  if (!component && !arrow && !idOf(item).startsWith(NOTE)) return board.inspector.focus();
  board.viewport.reveal({ ...boxOf(item), ...NEW_PART });
  openField(board.stage, { kind: component ? "name" : arrow ? "label" : "note", at: boxOf(item), text }, (typed, key) => {
    if (typed !== text && component) rename(board, item, typed);
    else if (typed !== text) {
      item.dataset.text = typed;
      board.send(arrow ? { what: "label", at: from, to, label: typed } : { what: "note", at: idOf(item), note: typed });
    }
    if (key === "Tab" && component) addNext(board);
    else if (key) board.focus();
  });
}

/**
 * @param {Board} board
 * @param {SVGElement} part
 * @param {string} typed
 */
function rename(board, part, typed) {
  if (!typed || typed === idOf(part)) return;
  const name = unusedName(board, typed);
  board.send({ what: "settings", at: idOf(part), name });
  board.scene.rename(part, name);
  board.select([name]);
}

/**
 * @param {Board} board
 * @param {string} from
 * @param {SVGElement} callee
 */
export function connect(board, from, callee) {
  const to = idOf(callee);
  board.useTool("select");
  if (to === from) return;
  if (!canCall(callee)) return board.notify("An arrow ends at a part, or at the clients.");
  board.send({ what: "link", at: from, to });
  board.select([board.scene.link(from, to)]);
  board.focus();
}

/**
 * Starts an arrow at a part, or ends the one that was started.
 * @param {Board} board
 * @param {SVGElement} item
 */
export function pickArrowEnd(board, item) {
  if (board.caller) return connect(board, board.caller, item);
  if (!canCall(item)) return;
  board.useTool("arrow");
  board.caller = idOf(item);
  board.select([board.caller]);
  board.focus();
  say("Move to the part that it calls with the arrow keys, and press Enter.");
}

/**
 * @param {Board} board
 * @param {SVGElement[]} shapes already in their new places
 */
export function savePositions(board, shapes) {
  const boxes = shapes.map(boxOf);
  board.send({ what: "move", at: shapes.map(idOf), x: boxes.map((box) => box.x), y: boxes.map((box) => box.y) });
}

/** @param {Board} board */
export function removeSelection(board) {
  const entries = arrowsFromClients(board);
  const onlyEntry = entries.length === 1 ? entries[0] : undefined;
  const items = board.selected().filter((item) => idOf(item) !== CLIENTS && item !== onlyEntry);
  if (items.length === 0) {
    if (board.single()) board.notify("Every design has clients. To change where their requests go, connect them to another part.");
    return;
  }
  board.select([]);
  board.focus();
  board.send({ what: "remove", at: items.filter(isShape).map(idOf), arrow: items.filter((item) => !isShape(item)).map(idOf) });
  for (const item of items) board.scene.remove(item);
  say("Deleted");
}
