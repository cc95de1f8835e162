// Turns the trees, lists and grids of an example into a recording of one step, and has the debugger draw that.
import { drawCollection } from "../debugger/step-collections.js";
import { drawLists } from "../debugger/step-lists.js";
import { CHARACTER } from "../debugger/step-nodes.js";
import { replay } from "../debugger/step-replay.js";
import { makeScene } from "../debugger/step-scene.js";
import { drawTrees } from "../debugger/step-trees.js";

/** @import {Draw} from "./pictures.js" */

const TREE_NODES_MAX = 31;
const LIST_NODES_MAX = 20;
const GRID_SIDE_MAX = 12;
/** A picture can be this many times as wide as its room, and shrinks to fit. */
export const OVERSIZE = 1.25;

/**
 * @param {object[]} heap an object's id is its index, and the first is the root
 * @param {Record<string, unknown>} pointers the variables to show
 */
function sceneOf(heap, pointers = {}) {
  const [step] = replay({ steps: [{ frames: [{ vars: { "": { ref: 0 }, ...pointers } }], heap }] });
  const scene = makeScene(step, undefined, { language: "", lines: [], indexes: new Map() });
  /** @type {typeof scene.pointersAt} */
  const pointersAt = (node) => scene.pointersAt(node).filter(({ name }) => name);
  return { ...scene, pointersAt, held: new Set() };
}

/** @type {(index: number | null | undefined) => {ref: number} | null} */
const refTo = (index) => (typeof index === "number" && index >= 0 ? { ref: index } : null);
/** @type {(fields: Record<string, unknown>) => {type: string, fields: Record<string, unknown>}} */
const nodeOf = (fields) => ({ type: "Node", fields });
/** Nodes with ids from `first`. The last one points to `end`. @type {(values: unknown[], first: number, end?: number) => ReturnType<typeof nodeOf>[]} */
const chainOf = (values, first, end) => values.map((val, i) => nodeOf({ val, next: refTo(i + 1 < values.length ? first + i + 1 : end) }));

/** @type {(heap: object[], room: number, pointers?: Record<string, unknown>) => HTMLElement | undefined} */
const drawChains = (heap, room, pointers) => (heap.length > LIST_NODES_MAX ? undefined : drawLists(sceneOf(heap, pointers), room * OVERSIZE, 0));

/** @type {Draw} */
export function tree({ value }, { room, marksAt }) {
  /** @type {ReturnType<typeof nodeOf>[]} */
  const heap = [];
  /** @type {Record<string, unknown>} */
  const pointers = {};
  for (const [i, val] of value.entries()) {
    if (val === null) continue;
    // After the root, each node has two entries for its children.
    if (i > 0) heap[Math.floor((i - 1) / 2)].fields[i % 2 ? "left" : "right"] = refTo(heap.length);
    for (const name of marksAt(val)) pointers[name] = refTo(heap.length);
    heap.push(nodeOf({ val, left: null, right: null }));
  }
  if (heap.length > TREE_NODES_MAX) return undefined;
  const valueWidth = CHARACTER * Math.max(3, ...heap.map(({ fields }) => String(fields.val).length));
  const pointerWidth = CHARACTER * Math.max(0, ...Object.keys(pointers).map((name) => name.length + 1));
  const margin = valueWidth / 2 + 7 + pointerWidth;
  // Narrow trees fit side by side.
  return drawTrees(sceneOf(heap, pointers), Math.min(room, 2 * margin + 28 * (heap.length - 1)), margin);
}

/** @type {Draw} */
export const list = ({ value }, { room }) => drawChains(Array.isArray(value) ? chainOf(value, 0) : chainOf(value.values, 0, value.cycle), room);

/** Values can repeat, so each node shows its index, too. @type {Draw} */
export function randomList({ value }, { room }) {
  const heap = chainOf(value, 0).map(({ fields }, i) => nodeOf({ key: i, val: value[i][0], next: fields.next, random: refTo(value[i][1]) }));
  return drawChains(heap, room);
}

/** @type {Draw} */
export function joinedLists({ value, options }, { input, room }) {
  const [a, b] = [input[options.headA], input[options.headB]];
  const join = value.length ? a.length + b.length : undefined;
  const heap = [...chainOf(a, 0, join), ...chainOf(b, a.length, join), ...chainOf(value, a.length + b.length)];
  return drawChains(heap, room, { headA: refTo(a.length ? 0 : join), headB: refTo(b.length ? a.length : join) });
}

/** @type {(rows: unknown[][], shade: string | undefined) => HTMLElement | undefined} */
function drawRows(rows, shade) {
  if ([rows, ...rows].some(({ length }) => length > GRID_SIDE_MAX)) return undefined;
  const scene = sceneOf([rows.map((_, i) => refTo(i + 1)), ...rows].map((items) => ({ type: "array", kind: "list", items })));
  const figure = drawCollection(scene, { ...scene.subjects[0], name: "Grid" });
  for (const cell of figure.querySelectorAll("td:not(.corner)")) cell.classList.toggle("shaded", cell.textContent === shade);
  figure.querySelector("table")?.setAttribute("aria-label", `${rows.length} by ${Math.max(...rows.map(({ length }) => length))}`);
  return figure;
}

/** @type {Draw} */
export function grid({ value, options }) {
  const figure = drawRows([...value].map((row) => [...row]), options.shade);
  figure?.classList.toggle("sudoku", options.sudoku === "true");
  return figure;
}

/** @type {Draw} */
export function cells({ value, options }, { input }) {
  const [height, width] = [input[options.rows], input[options.columns]];
  if (Math.min(height, width) < 1 || Math.max(height, width) > GRID_SIDE_MAX) return undefined;
  const rows = Array.from({ length: height }, () => Array(width).fill("."));
  for (const [row, column] of value) {
    if (!rows[row]?.[column]) return undefined;
    rows[row][column] = "#";
  }
  return drawRows(rows, "#");
}
