// Points and boxes on the whiteboard. A box's x and y are its center.

/** @typedef {{x: number, y: number}} Point */
/** @typedef {Point & {width: number, height: number}} Box */

/** The size of a part until the server has drawn it. */
export const NEW_PART = { width: 150, height: 54 };

const ALIGN_WITHIN = 8;
const STEP = { x: 220, y: 125 };

/** @type {(from: Point, to: Point) => number} */
export const distance = (from, to) => Math.hypot(to.x - from.x, to.y - from.y);

/** @type {(point: Point) => Box} */
export const dot = ({ x, y }) => ({ x, y, width: 0, height: 0 });

/** @type {(a: Point, b: Point) => Box} */
export const between = (a, b) => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2, width: Math.abs(a.x - b.x), height: Math.abs(a.y - b.y) });

/** @type {(a: Box, b: Box, gap?: number) => boolean} */
export const overlap = (a, b, gap = 0) =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 + gap && Math.abs(a.y - b.y) < (a.height + b.height) / 2 + gap;

/**
 * The path of a straight arrow from one box's edge to another's.
 * @param {Box} from
 * @param {Box} to
 */
export function arrowPath(from, to) {
  /** @type {(box: Box, toward: Point) => string} */
  const edge = (box, toward) => {
    const [dx, dy] = [toward.x - box.x, toward.y - box.y];
    const reach = Math.max(1, Math.abs(dx) / (box.width / 2 + 4), Math.abs(dy) / (box.height / 2 + 4));
    return `${box.x + dx / reach} ${box.y + dy / reach}`;
  };
  return `M${edge(from, to)}L${edge(to, from)}`;
}

/**
 * Snaps a point to the row or column of a box that's almost in line with it.
 * @param {Point} point
 * @param {Box[]} boxes
 */
export function aligned(point, boxes) {
  /** @param {"x" | "y"} axis */
  const snap = (axis) => boxes.find((box) => Math.abs(box[axis] - point[axis]) < ALIGN_WITHIN)?.[axis] ?? Math.round(point[axis]);
  return { x: snap("x"), y: snap("y") };
}

/**
 * Finds room for a new part: at a point, or else to its right, below it, or to its left. Prefers what's in view.
 * @param {Point} near
 * @param {Box[]} taken
 * @param {Box} view
 */
export function freeSpot(near, taken, view) {
  const steps = [[0, 0], [1, 0], [0, 1], [-1, 0], [1, 1], [-1, 1], [0, -1], [1, -1], ...taken.map((_, i) => [0, i + 2])];
  const spots = steps.map(([x, y]) => ({ x: Math.round(near.x + x * STEP.x), y: Math.round(near.y + y * STEP.y), ...NEW_PART }));
  const free = spots.filter((spot) => !taken.some((box) => overlap(box, spot, 20)));
  const inner = { ...view, width: view.width - STEP.x, height: view.height - NEW_PART.height };
  return free.find((spot) => overlap(dot(spot), inner)) ?? free.find((spot) => spot.x === near.x) ?? free[0] ?? near;
}

/** @type {(outer: Box, inner: Box) => boolean} */
export const contains = (outer, inner) =>
  2 * Math.abs(outer.x - inner.x) <= outer.width - inner.width && 2 * Math.abs(outer.y - inner.y) <= outer.height - inner.height;
