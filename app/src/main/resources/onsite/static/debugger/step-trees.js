// Draws binary trees side by side. A link to a node that already has a parent is dashed, and isn't followed.
import { classes, svg } from "../shared/dom.js";
import { CHARACTER, isRelinked, nodeClass, nodeFigure, nodesOf, pointerText, spokenNode } from "./step-nodes.js";
import { fieldOf, isOmitted, shortened } from "./step-values.js";

/** @import {HeapObject} from "./step-replay.js" */
/** @import {Scene} from "./step-scene.js" */

/** @typedef {{column: number, depth: number, parent?: HeapObject, side?: string}} Place */

const SIDES = ["left", "right"];
const RADIUS = 16;
const LEVEL = 50;
const MARGIN = 70;
const LINE = 14;

/**
 * Gives each node its own column, in order.
 * @param {ReturnType<typeof nodesOf>} trees
 */
function layOut({ nodes, follow }) {
  /** @type {Map<HeapObject, Place>} */
  const places = new Map();
  let column = 0;
  /** @type {(node: HeapObject | undefined, depth: number, parent?: HeapObject, side?: string) => void} */
  function visit(node, depth, parent, side) {
    if (!node || places.has(node)) return;
    if (!parent && places.size) column += 2;
    const place = { column, depth, parent, side };
    places.set(node, place);
    visit(follow(node, "left"), depth + 1, node, "left");
    place.column = column++;
    visit(follow(node, "right"), depth + 1, node, "right");
  }
  const children = new Set(nodes.flatMap((node) => SIDES.map((side) => follow(node, side))));
  for (const root of [...nodes.filter((node) => !children.has(node)), ...nodes]) visit(root, 0);
  return { places, columns: column };
}

/**
 * @param {Scene} scene
 * @param {number} room in pixels
 * @param {number} margin for the pointers, on each side
 */
export function drawTrees(scene, room, margin = MARGIN) {
  const trees = nodesOf(scene, "tree");
  if (!trees.nodes.length) return undefined;
  const { places, columns } = layOut(trees);
  const label = (/** @type {HeapObject} */ node) => shortened(scene.label(node), 11);
  const halfOf = (/** @type {HeapObject} */ node) => Math.max(RADIUS, (label(node).length * CHARACTER) / 2 + 5);
  // Two nodes of one level are at least two columns apart.
  const pitch = Math.max(Math.max(...trees.nodes.map(halfOf)) + 2, Math.min(46, (room - 2 * margin) / Math.max(1, columns - 1)));
  const pointOf = (/** @type {Place} */ { column, depth }) => [margin + column * pitch, RADIUS + 12 + depth * LEVEL];

  const links = [...places].flatMap(([node, place]) =>
    SIDES.flatMap((side) => {
      const [x, y] = pointOf(place);
      const child = trees.follow(node, side);
      const to = child && places.get(child);
      const changed = isRelinked(scene, node, side);
      const way = side === "left" ? -1 : 1;
      // A stub shows a child that was just removed, or that the recording lacks.
      if (!to) return changed || isOmitted(fieldOf(node, side)) ? [svg("path", { class: classes({ link: true, extra: true, changed }), d: `M${x},${y}l${way * 20},28` })] : [];
      const [toX, toY] = pointOf(to);
      const extra = to.parent !== node || to.side !== side;
      const d = extra ? `M${x},${y}C${x + way * 50},${y + 50} ${toX + way * 60},${toY - 20} ${toX},${toY}` : `M${x},${y}L${toX},${toY}`;
      return [svg("path", { class: classes({ link: true, extra, changed }), d })];
    }),
  );
  const shapes = [...places].map(([node, place]) => {
    const [x, y] = pointOf(place);
    const half = halfOf(node);
    const kind = `${nodeClass(scene, node)} ${classes({ held: scene.held.has(node.id) })}`;
    return svg("g", { class: kind }, svg("rect", { x: x - half, y: y - RADIUS, width: 2 * half, height: 2 * RADIUS, rx: RADIUS }), svg("text", { x, y }, label(node)));
  });
  const pointers = [...places].flatMap(([node, place]) => {
    const [x, y] = pointOf(place);
    const way = place.side === "left" ? -1 : 1;
    const side = { x: x + way * (halfOf(node) + 5), "data-side": way < 0 ? "left" : "right" };
    return scene.pointersAt(node).map((pointer, k, all) => pointerText(pointer, { ...side, y: y - 4 + (k - (all.length - 1) / 2) * LINE }));
  });
  /** @type {(node: HeapObject) => string} */
  function pathTo(node) {
    const { parent, side } = /** @type {Place} */ (places.get(node));
    return parent ? `${pathTo(parent)} ${side}` : "root";
  }
  /** Tells equal values apart. @type {(node: HeapObject) => string} */
  const identify = (node) =>
    (trees.nodes.some((other) => other !== node && label(other) === label(node)) ? `the ${label(node)} at ${pathTo(node)}` : label(node));
  const spoken =
    [...places].map(([node, { parent, side }]) => `${spokenNode(scene, node)} is ${parent ? `the ${side} child of ${identify(parent)}` : "the root"}`);
  const children = trees.nodes.flatMap((node) => SIDES.flatMap((side) => trees.follow(node, side) ?? []));
  const isTangled = children.length > [...places.values()].filter(({ parent }) => parent).length;
  const height = 2 * RADIUS + 36 + LEVEL * Math.max(...[...places.values()].map(({ depth }) => depth));
  const caption = isTangled ? "Tree with a cycle or a shared node" : "Tree";
  return nodeFigure(caption, spoken.join(". "), 2 * margin + (columns - 1) * pitch, height, [...links, ...shapes, ...pointers]);
}
