// The things that dragging does on the whiteboard. All points are in the drawing.
import { addAt, connect, savePositions } from "./board-edits.js";
import { NEW_PART, aligned, between, distance, dot, overlap } from "./board-geometry.js";
import { boxOf, idOf, isShape } from "./board-scene.js";

/** @typedef {import("./board-state.js").Board} Board */
/** @typedef {import("./board-geometry.js").Point} Point */
/** @typedef {{drag: (to: Point) => void, drop?: (at: Point) => void}} Gesture */

/** An arrow that ends this close to a part connects to it. */
const REACH = 16;

/** @type {(board: Board, start: Point) => Gesture} */
export const panning = ({ viewport }, start) => ({
  drag: (to) => viewport.pan((to.x - start.x) * viewport.zoom, (to.y - start.y) * viewport.zoom),
});

/** @type {(board: Board, start: Point, grabbed: SVGElement) => Gesture} */
export function moving(board, start, grabbed) {
  if (!board.selection.includes(idOf(grabbed))) board.select([idOf(grabbed)]);
  const shapes = board.selected().filter(isShape);
  const origins = shapes.map(boxOf);
  const others = board.scene.shapes().filter((shape) => !shapes.includes(shape)).map(boxOf);
  const from = boxOf(grabbed);
  return {
    drag(pointer) {
      const to = aligned({ x: from.x + pointer.x - start.x, y: from.y + pointer.y - start.y }, others);
      shapes.forEach((shape, i) => board.scene.move(shape, { x: origins[i].x + to.x - from.x, y: origins[i].y + to.y - from.y }));
    },
    drop: () => distance(from, boxOf(grabbed)) > 0 && savePositions(board, shapes),
  };
}

/** @type {(board: Board, caller: SVGElement) => Gesture} */
export function connecting(board, caller) {
  /** @param {Point} point */
  const shapeAt = (point) => board.scene.shapes().findLast((shape) => overlap(boxOf(shape), dot(point), REACH));
  return {
    drag(to) {
      const callee = shapeAt(to);
      board.scene.sketchArrow(boxOf(caller), callee && callee !== caller ? boxOf(callee) : dot(to));
    },
    drop(at) {
      const callee = shapeAt(at);
      if (callee) connect(board, idOf(caller), callee);
      else addAt(board, at, caller);
    },
  };
}

/** @type {(board: Board, start: Point, kept: string[]) => Gesture} */
export const selecting = (board, start, kept) => ({
  drag(to) {
    const box = between(start, to);
    board.scene.sketchBox(box);
    board.select([...kept, ...board.scene.shapes().filter((shape) => overlap(boxOf(shape), box)).map(idOf)]);
  },
});

/** @type {(board: Board, start: Point) => Gesture} */
export const outlining = (board, start) => ({
  drag: (to) => board.scene.sketchBox(between(start, to)),
  drop: (at) => addAt(board, between(start, at)),
});

/** @type {(board: Board, tool: string) => Gesture} */
export function carrying(board, tool) {
  board.useTool(tool);
  return {
    drag: (to) => board.isPlacing() && board.scene.sketchBox({ ...to, ...NEW_PART }),
    drop: (at) => board.isPlacing() && overlap(dot(at), board.viewport.box()) && addAt(board, at),
  };
}
