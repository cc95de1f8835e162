// Draws linked lists: a row for each chain, with arrows back for a cycle and across for a shared tail.
import { classes, svg } from "../shared/dom.js";
import { CHARACTER, arrow, isRelinked, nodeClass, nodeFigure, nodesOf, pointerText, spokenNode } from "./step-nodes.js";
import { NEXT, PREV, fieldOf, shortened } from "./step-values.js";

/** @import {HeapObject} from "./step-replay.js" */
/** @import {Scene} from "./step-scene.js" */

/** @typedef {{x: number, y: number, row: number, hasNotes: boolean}} Place the middle of a node */

const HALF_HEIGHT = 17;
const GAP = 30;
/** The room for "null" after the last arrow. */
const END = 22;
const LINE = 15;
const MARGIN = 18;

/**
 * Splits nodes into chains. The longest gets a shared tail.
 * @param {HeapObject[]} nodes
 * @param {(node: HeapObject) => HeapObject | undefined} next
 */
function chainsOf(nodes, next) {
  const taken = new Set();
  /** @param {HeapObject} head */
  function walk(head) {
    /** @type {Set<HeapObject>} */
    const chain = new Set();
    for (let node = /** @type {HeapObject | undefined} */ (head); node && !taken.has(node) && !chain.has(node); node = next(node)) chain.add(node);
    return [...chain];
  }
  const targets = new Set(nodes.map(next));
  const heads = nodes.filter((node) => !targets.has(node)).map(walk).sort((one, other) => other.length - one.length).map(([head]) => head);
  const chains = [...heads, ...nodes].map((head) => {
    const chain = walk(head);
    for (const node of chain) taken.add(node);
    return chain;
  });
  const age = (/** @type {HeapObject[]} */ chain) => Math.min(...chain.map(({ id }) => Number(id)));
  return chains.filter((chain) => chain.length).sort((one, other) => age(one) - age(other));
}

/**
 * The corners of an arrow to a node that isn't the neighbor. It stays between the nodes.
 * @type {(from: Place, to: Place, half: number, below: number) => number[][]}
 */
function route(from, to, half, below) {
  const [right, lane, left] = [from.x + half + GAP / 2 - 3, from.y + HALF_HEIGHT + below, to.x - half - GAP / 2];
  const out = [[from.x + half, from.y], [right, from.y]];
  if (!to.hasNotes && to.row === from.row - 1 && to.x > from.x) return [...out, [to.x, from.y], [to.x, to.y + HALF_HEIGHT + 1]];
  if (!to.hasNotes && to.row === from.row) return [...out, [right, lane], [to.x, lane], [to.x, to.y + HALF_HEIGHT + 1]];
  // An arrow back up keeps clear of the one that leads down to its row.
  const [x, y] = to.row < from.row ? [left - 2, to.y + 10] : [left + 3, to.y];
  return [...out, [right, lane], [x, lane], [x, y], [to.x - half - 1, y]];
}

/**
 * @param {Scene} scene
 * @param {number} room in pixels
 * @param {number} headroom how many pointers fit above the first row before it moves
 */
export function drawLists(scene, room, headroom = 2) {
  const { nodes, follow } = nodesOf(scene, "chain");
  if (!nodes.length) return undefined;
  const next = (/** @type {HeapObject} */ node) => follow(node, "next");
  const label = (/** @type {HeapObject} */ node) => shortened(scene.label(node), 12);
  const hasRandom = nodes.some((node) => node.fields.has("random"));
  const half = (hasRandom ? 6 : 0) + Math.max(19, (Math.max(...nodes.map((node) => label(node).length)) * CHARACTER) / 2 + 5);
  const pitch = 2 * half + GAP;
  const columns = Math.max(2, Math.floor((room - MARGIN - END) / pitch));
  const chains = chainsOf(nodes, next);
  const rows = chains.flatMap((chain) => Array.from({ length: Math.ceil(chain.length / columns) }, (_, i) => chain.slice(i * columns, (i + 1) * columns)));

  /** The links that have no arrow, such as `random`, or a `prev` that isn't the neighbor. */
  const notesOf = (/** @type {HeapObject} */ node, /** @type {HeapObject | undefined} */ neighbor) =>
    [...node.fields.keys()].flatMap((name) => {
      const target = NEXT.test(name) ? undefined : follow(node, name);
      return target && !(PREV.test(name) && target === neighbor) ? [{ name, target }] : [];
    });

  /** @type {Map<HeapObject, Place>} */
  const places = new Map();
  let height = 0;
  const belows = rows.map((row, index) => {
    const below = 12 + LINE * Math.max(...row.map((node, i) => notesOf(node, row[i - 1]).length));
    const y = height + 8 + LINE * Math.max(index ? 0 : headroom, ...row.map((node) => scene.pointersAt(node).length)) + HALF_HEIGHT;
    row.forEach((node, i) => places.set(node, { x: MARGIN + half + i * pitch, y, row: index, hasNotes: notesOf(node, row[i - 1]).length > 0 }));
    height = y + HALF_HEIGHT + below + 4;
    return below;
  });

  const parts = rows.flatMap((row) =>
    row.flatMap((node, i) => {
      const place = /** @type {Place} */ (places.get(node));
      const { x, y } = place;
      const target = next(node);
      const to = target && places.get(target);
      const changed = isRelinked(scene, node, "next");
      const prev = [...node.fields.keys()].find((name) => PREV.test(name));
      const lift = prev ? 6 : 0;
      const isNeighbor = !to || target === row[i + 1];
      return [
        arrow(isNeighbor ? [[x + half, y - lift], [x + half + GAP - (to ? 1 : 10), y - lift]] : route(place, to, half, belows[place.row]), changed),
        !to && svg("text", { class: classes({ end: true, changed }), x: x + half + GAP - 6, y: y - lift }, fieldOf(node, "next")?.scalar === null ? scene.write({ scalar: null }) : "…"),
        prev && i > 0 && follow(node, prev) === row[i - 1] && arrow([[x - half, y + lift], [x - half - GAP + 1, y + lift]], isRelinked(scene, node, prev)),
        svg("g", { class: nodeClass(scene, node) }, svg("rect", { x: x - half, y: y - HALF_HEIGHT, width: 2 * half, height: 2 * HALF_HEIGHT, rx: 6 }), svg("text", { x, y }, label(node))),
        ...scene.pointersAt(node).map((pointer, k) => pointerText(pointer, { x, y: y - HALF_HEIGHT - 11 - k * LINE })),
        ...notesOf(node, row[i - 1]).map(({ name, target: other }, k) =>
          svg("text", { class: classes({ note: true, changed: isRelinked(scene, node, name) }), x, y: y + HALF_HEIGHT + 10 + k * LINE }, `${shortened(name, 6)} ${label(other)}`),
        ),
      ].flatMap((part) => part || []);
    }),
  );
  const spoken = chains.map((chain) => {
    const target = next(chain[chain.length - 1]);
    const said =
      chain.map((node, i) => [spokenNode(scene, node), ...notesOf(node, chain[i - 1]).map((note) => `with ${note.name} to ${label(note.target)}`)].join(" "));
    if (!target) return said.join(", ");
    const index = Math.max(...chains.map((each) => each.indexOf(target)));
    const ending =
      chain.includes(target) ? `back to ${label(target)} (index ${index})` : `joins another list at ${label(target)} (index ${index} of that list)`;
    return `${said.join(", ")}, then ${ending}`;
  });
  const hasCycle = chains.some((chain) => chain.some((node) => node === next(chain[chain.length - 1])));
  const width = MARGIN + END + pitch * Math.max(...rows.map((row) => row.length));
  return nodeFigure(hasCycle ? "Linked list with a cycle" : chains.length > 1 ? "Linked lists" : "Linked list", spoken.join(". "), width, height, parts);
}
