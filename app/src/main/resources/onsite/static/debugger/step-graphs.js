// Draws graphs: directed or not, with weights, loops and parallel edges.
import { classes, svg } from "../shared/dom.js";
import { distance, layOutGraph } from "./step-graph-layout.js";
import { CHARACTER, nodeFigure } from "./step-nodes.js";

/** @import {Point} from "./step-graph-layout.js" */

/** @typedef {{name: string, marks: string[], note?: string}} Vertex `marks` are the variables that point at it */
/** @typedef {{from: number, to: number, weight?: string}} Edge between indices of nodes */
/** @typedef {{nodes: Vertex[], edges: Edge[], directed: boolean}} Graph */

export const GRAPH_NODES_MAX = 12;
const EDGES_MAX = 20;
const PARALLEL_MAX = 4;
const RADIUS = 16;
/** The distance between parallel edges. */
const LANE = 22;
const LOOP = 58;
const SAMPLES = 100;
/** Where a loop or a label can go, as angles. Above the node is best. */
const DIRECTIONS = [6, 2, 4, 0, 5, 7, 3, 1].map((eighth) => (eighth * Math.PI) / 4);

/** @type {(point: Point, angle: number, length: number) => Point} */
const moved = ({ x, y }, angle, length) => ({ x: x + length * Math.cos(angle), y: y + length * Math.sin(angle) });
/** @type {(from: Point, to: Point) => number} */
const angleOf = (from, to) => Math.atan2(to.y - from.y, to.x - from.x);
/** @type {(points: Point[]) => string} */
const pathOf = (points) => `M${points.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join("L")}`;
/** @type {(text: string | undefined) => number} */
const halfWidth = (text = "") => (text.length * CHARACTER) / 2;
/** The distance to a horizontal line that extends `half` to each side. @type {(point: Point, middle: Point, half: number) => number} */
const distanceToLine = (point, { x, y }, half) => Math.hypot(Math.max(0, Math.abs(point.x - x) - half), point.y - y);

/** De Casteljau's algorithm. @type {(controls: Point[], t: number) => Point} */
function bezier(controls, t) {
  if (controls.length === 1) return controls[0];
  return bezier(controls.slice(1).map(({ x, y }, i) => ({ x: controls[i].x * (1 - t) + x * t, y: controls[i].y * (1 - t) + y * t })), t);
}

/** The first place with enough room, or else the one with the most. @type {(places: Point[], taken: Point[], half: number, enough: number) => Point} */
function freest(places, taken, half, enough) {
  const rooms = places.map((place) => Math.min(enough, ...taken.map((point) => distanceToLine(point, place, half))));
  return places[rooms.indexOf(Math.max(...rooms))];
}

/** @type {(edges: Edge[], edge: Edge) => Edge[]} */
const parallelTo = (edges, { from, to }) => edges.filter((other) => (other.from === from && other.to === to) || (other.from === to && other.to === from));

/** How far the middle of an edge bends to the side. @type {(edges: Edge[], edge: Edge) => number} */
function bendOf(edges, edge) {
  const parallel = parallelTo(edges, edge);
  return (parallel.indexOf(edge) - (parallel.length - 1) / 2) * LANE * Math.sign(edge.to - edge.from);
}

/**
 * The points of each edge, from the outline of one node to that of the other.
 * @type {(edges: Edge[], points: Point[], half: number) => Map<Edge, Point[]>}
 */
function traceEdges(edges, points, half) {
  /** @type {Map<Edge, Point[]>} */
  const traces = new Map();
  const loopsLast = edges.toSorted((one, other) => Number(one.from === one.to) - Number(other.from === other.to));
  for (const edge of loopsLast) {
    const [a, b] = [points[edge.from], points[edge.to]];
    let controls = [moved(bezier([a, b], 0.5), angleOf(a, b) + Math.PI / 2, 2 * bendOf(edges, edge))];
    if (a === b) {
      const taken = [...traces.values(), points.filter((point) => point !== a)].flat();
      const angle = angleOf(a, freest(DIRECTIONS.map((each) => moved(a, each, half + 24)), taken, 0, 36));
      controls = [-0.65, 0.65].map((spread) => moved(a, angle + spread, LOOP + half));
    }
    const curve = Array.from({ length: SAMPLES }, (_, i) => bezier([a, ...controls, b], i / SAMPLES));
    traces.set(edge, curve.filter((point) => [a, b].every((end) => distanceToLine(point, end, half - RADIUS) >= RADIUS)));
  }
  return traces;
}

/** @param {Point[]} trace */
function arrowhead(trace) {
  const tip = trace[trace.length - 1];
  const back = angleOf(tip, trace.findLast((point) => distance(point, tip) > 7) ?? trace[0]);
  return svg("path", { class: "arrowhead", d: `${pathOf([moved(tip, back - 0.42, 10), tip, moved(tip, back + 0.42, 10)])}Z` });
}

/** @type {(node: Vertex) => string} */
const tagOf = ({ marks, note }) => [...marks, note].filter(Boolean).join(", ");

/**
 * Puts each weight on its edge, and each tag beside its node, where the least is in the way.
 * @type {(nodes: Vertex[], points: Point[], traces: Map<Edge, Point[]>, half: number) => (Point & {text: string, kind: string})[]}
 */
function placeLabels(nodes, points, traces, half) {
  /** @type {ReturnType<typeof placeLabels>} */
  const labels = [];
  /** @type {(text: string, kind: string, places: Point[], obstacles: Point[], enough: number) => void} */
  function place(text, kind, places, obstacles, enough) {
    const written = labels.flatMap((label) => [-1, 0, 1].map((side) => moved(label, 0, side * halfWidth(label.text))));
    labels.push({ ...freest(places, [...obstacles, ...written], halfWidth(text), enough), text, kind });
  }
  for (const [{ weight }, trace] of traces) {
    const places = [0.46, 0.36, 0.6, 0.25, 0.7].map((share) => trace[Math.floor(share * trace.length)]);
    if (weight) place(weight, "weight", places, [...traces.values()].filter((other) => other !== trace).flat(), 12);
  }
  nodes.forEach((node, i) => {
    const text = tagOf(node);
    const places =
      DIRECTIONS.map((angle) => ({ x: points[i].x + Math.cos(angle) * (half + halfWidth(text) + 8), y: points[i].y + Math.sin(angle) * (RADIUS + 12) }));
    const outlines = points.toSpliced(i, 1).flatMap((point) => DIRECTIONS.map((angle) => moved(point, angle, half)));
    if (text) place(text, node.marks.length ? "pointer" : "note", places, [...traces.values(), outlines].flat(), 20);
  });
  return labels;
}

/** @param {Graph} graph */
function spokenGraph({ nodes, edges, directed }) {
  const names = nodes.map(({ name, marks, note }) => [name, ...marks.map((mark) => `(${mark})`), note && `labeled ${note}`].filter(Boolean).join(" "));
  const links = edges.map(({ from, to, weight }) => `${nodes[from].name} ${directed ? "to" : "and"} ${nodes[to].name}${weight ? `, labeled ${weight}` : ""}`);
  return `Nodes: ${names.join(", ")}. ${links.length ? `Edges: ${links.join("; ")}` : "No edges"}`;
}

/**
 * @param {Graph} graph
 * @param {number} room in pixels
 * @returns {HTMLElement | undefined} nothing if it's too large or too dense to read
 */
export function drawGraph(graph, room) {
  const { nodes, edges, directed } = graph;
  if (!nodes.length || nodes.length > GRAPH_NODES_MAX || edges.length > EDGES_MAX) return undefined;
  if (edges.some((edge) => parallelTo(edges, edge).length > PARALLEL_MAX)) return undefined;
  const half = Math.max(RADIUS, ...nodes.map(({ name }) => halfWidth(name) + 7));
  const weightWidth = 2 * Math.max(0, ...edges.map(({ weight }) => halfWidth(weight)));
  const pitch = { x: 2 * half + 44 + weightWidth, y: weightWidth ? 84 : 72 };
  const columns = Math.max(3, Math.min(5, 1 + Math.floor((room - 2 * half - 16) / pitch.x)));
  const links = edges.filter(({ from, to }) => from !== to).map((edge) => ({ ...edge, clearance: half + 8 + Math.abs(bendOf(edges, edge)) }));
  const points = layOutGraph(nodes.length, links, columns, pitch);
  if (!points) return undefined;

  const traces = traceEdges(edges, points, half);
  const labels = placeLabels(nodes, points, traces, half);
  const lines = [...traces.values()].flatMap((trace) => [svg("path", { class: "link", d: pathOf(trace) }), directed && arrowhead(trace)]);
  const shapes = points.map(({ x, y }, i) => {
    const outline = svg("rect", { x: x - half, y: y - RADIUS, width: 2 * half, height: 2 * RADIUS, rx: RADIUS });
    return svg("g", { class: classes({ node: true, current: nodes[i].marks.length }) }, outline, svg("text", { x, y }, nodes[i].name));
  });
  // Without a box, the line before a weight would look like a minus sign.
  const texts = labels.flatMap(({ x, y, text, kind }) => [
    kind === "weight" && svg("rect", { class: "weight-box", x: x - halfWidth(text) - 4, y: y - 8, width: 2 * halfWidth(text) + 8, height: 16, rx: 3 }),
    svg("text", { x, y, class: kind }, text),
  ]);

  /** @type {(middle: Point, dx: number, dy: number) => Point[]} */
  const corners = ({ x, y }, dx, dy) => [{ x: x - dx, y: y - dy }, { x: x + dx, y: y + dy }];
  const extent =
    [...traces.values(), ...points.map((point) => corners(point, half, RADIUS)), ...labels.map((label) => corners(label, halfWidth(label.text) + 4, 8))].flat();
  const [xs, ys] = [extent.map(({ x }) => x), extent.map(({ y }) => y)];
  const [left, top] = [Math.min(...xs) - 4, Math.min(...ys) - 4];
  const whole = svg("g", { transform: `translate(${-left} ${-top})` }, ...lines, ...shapes, ...texts);
  return nodeFigure(directed ? "Directed graph" : "Undirected graph", spokenGraph(graph), Math.max(...xs) + 4 - left, Math.max(...ys) + 4 - top, [whole]);
}
