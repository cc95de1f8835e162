// Places the nodes of a small graph on a grid, by simulated annealing. The same graph always gets the same layout.

/** @typedef {{x: number, y: number}} Point */
/** @typedef {{from: number, to: number, clearance: number}} Link `clearance` is how far it must stay from the middle of other nodes */

const ATTEMPTS = 4;
const MOVES_PER_NODE = 250;
/** Costs, in units of one short edge. */
const THROUGH_NODE = 30;
const CROSSING = 4;
const BACKWARD = 0.35;

/** @type {(one: Point, other: Point) => number} */
export const distance = (one, other) => Math.sqrt((one.x - other.x) ** 2 + (one.y - other.y) ** 2);

/** @type {(point: Point, a: Point, b: Point) => number} */
function distanceToSegment(point, a, b) {
  const along = ((point.x - a.x) * (b.x - a.x) + (point.y - a.y) * (b.y - a.y)) / distance(a, b) ** 2;
  const t = Math.max(0, Math.min(1, along));
  return distance(point, { x: a.x + t * (b.x - a.x), y: a.y + t * (b.y - a.y) });
}

/** @type {(a: Point, b: Point, c: Point) => number} */
const turn = (a, b, c) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
/** @type {(a: Point, b: Point, c: Point, d: Point) => boolean} */
const cross = (a, b, c, d) => turn(a, b, c) * turn(a, b, d) < 0 && turn(c, d, a) * turn(c, d, b) < 0;
/** @type {(points: Point[], link: Link) => boolean} */
const hitsNode = (points, { from, to, clearance }) =>
  points.some((point, i) => i !== from && i !== to && distanceToSegment(point, points[from], points[to]) < clearance);

/** @type {(points: Point[], links: Link[], pitch: Point) => number} */
function costOf(points, links, pitch) {
  // A weak pull to the top left keeps the picture low, and the first nodes first.
  let cost = points.reduce((sum, { x, y }, i) => sum + (0.25 * y) / pitch.y + ((0.06 - 0.003 * i) * x) / pitch.x, 0);
  links.forEach((link, i) => {
    const [a, b] = [points[link.from], points[link.to]];
    cost += Math.hypot((a.x - b.x) / pitch.x, (a.y - b.y) / pitch.y);
    if (b.x < a.x || b.y < a.y) cost += BACKWARD;
    if (hitsNode(points, link)) cost += THROUGH_NODE;
    for (let k = 0; k < i; k++) if (cross(a, b, points[links[k].from], points[links[k].to])) cost += CROSSING;
  });
  return cost;
}

/**
 * @param {number} count of nodes
 * @param {Link[]} links without loops
 * @param {number} columns
 * @param {Point} pitch
 * @returns {Point[] | undefined} nothing if an edge would run through a node, and so look like two edges
 */
export function layOutGraph(count, links, columns, pitch) {
  let seed = 1;
  const random = () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647; // MINSTD
  const rows = Math.ceil(count / columns) + 2;
  // Node i is in cell i, and the remaining cells are free.
  let cells = Array.from({ length: rows * columns }, (_, i) => ({ x: (i % columns) * pitch.x, y: Math.floor(i / columns) * pitch.y }));
  let cost = costOf(cells.slice(0, count), links, pitch);
  let best = { cells, cost };
  const moves = MOVES_PER_NODE * count;
  for (let move = 0; move < ATTEMPTS * moves; move++) {
    const temperature = 1.5 * 0.01 ** ((move % moves) / moves);
    const [i, k] = [Math.floor(random() * count), Math.floor(random() * cells.length)];
    const swapped = cells.with(i, cells[k]).with(k, cells[i]);
    const next = costOf(swapped.slice(0, count), links, pitch);
    if (random() < Math.exp((cost - next) / temperature)) [cells, cost] = [swapped, next];
    if (cost < best.cost) best = { cells, cost };
  }
  const points = best.cells.slice(0, count);
  return links.some((link) => hitsNode(points, link)) ? undefined : points;
}
