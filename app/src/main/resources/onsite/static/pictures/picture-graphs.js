// Reads the ways in which an example writes a graph. Data that doesn't fit its declaration isn't drawn.
import { GRAPH_NODES_MAX, drawGraph } from "../debugger/step-graphs.js";

/** @import {Context, Draw, Figure} from "./pictures.js" */

/** @typedef {{from: unknown, to: unknown, weight?: unknown}} NamedEdge */

/** @type {(names: unknown[], named: NamedEdge[], directed: boolean, context: Context) => HTMLElement | undefined} */
function drawNamed(names, named, directed, { room, marksAt, labelAt }) {
  const nodes = names.map((name, i) => ({ name: String(name), marks: marksAt(name), note: labelAt(i) }));
  const edges = named.map(({ from, to, weight }) => ({ from: names.indexOf(from), to: names.indexOf(to), weight: weight?.toString() }));
  return edges.some(({ from, to }) => from < 0 || to < 0) ? undefined : drawGraph({ nodes, edges, directed }, room);
}

/** @type {(figure: Figure) => NamedEdge[] | undefined} */
function edgesOf({ value, options }) {
  const rows = /** @type {unknown[][]} */ (value);
  if (options.row === "from targets") return rows.flatMap(([from, ...targets]) => targets.map((to) => ({ from, to })));
  const columns = options.row.split(" ");
  if (rows.some((row) => row.length !== columns.length)) return undefined;
  const [from, to, weight] = ["from", "to", "weight"].map((name) => columns.indexOf(name));
  return rows.map((row) => ({ from: row[from], to: row[to], weight: row[weight] }));
}

/** @type {Draw} */
export function edgeList(figure, context) {
  const { nodes, first = 0, directed } = figure.options;
  const edges = edgesOf(figure);
  const count = context.input[nodes]?.length ?? context.input[nodes];
  if (!edges || count > GRAPH_NODES_MAX) return undefined;
  const names = nodes ? Array.from({ length: count }, (_, i) => i + Number(first)) : [...new Set(edges.flatMap(({ from, to }) => [from, to]))];
  return drawNamed(names, edges, directed === "true", context);
}

/** A wrong answer can list an undirected edge at only one end. Arrows then show what's there. @type {Draw} */
export function adjacencyList({ value, options }, context) {
  const edges = /** @type {number[][]} */ (value).flatMap((targets, from) => targets.map((to) => ({ from, to })));
  /** @type {(from: number, to: number) => number} */
  const count = (from, to) => edges.filter((edge) => edge.from === from && edge.to === to).length;
  const directed = options.directed === "true" || edges.some(({ from, to }) => count(from, to) !== count(to, from));
  return drawNamed([...value.keys()], edges.filter(({ from, to }) => directed || from <= to), directed, context);
}

/** Ignores the diagonal. @type {Draw} */
export function adjacencyMatrix({ value }, context) {
  const edges = /** @type {number[][]} */ (value).flatMap((row, from) => row.flatMap((cell, to) => (cell && from !== to ? { from, to } : [])));
  return drawNamed([...value.keys()], edges, true, context);
}

/** @type {Draw} */
export function parents({ value, options }, context) {
  const edges = /** @type {number[]} */ (value).flatMap((from, to) => (from < 0 ? [] : { from, to, weight: context.input[options.weights]?.[to] }));
  return drawNamed([...value.keys()], edges, false, context);
}
