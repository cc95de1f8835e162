// Draws intervals on a number line, and heights as bars.
import { classes, svg } from "../shared/dom.js";
import { CHARACTER, nodeFigure } from "./step-nodes.js";

/** @typedef {{start: number, end: number, note?: string}} Interval */

const INTERVALS_MAX = 12;
const LINE_WIDTH_MAX = 480;
const ROW = 22;
const DOT = 3.5;
const BARS_MAX = 24;
const BAR_HEIGHT_MAX = 130;

/**
 * Makes a number line for several pictures. If different ends would seem to touch, it keeps only their order.
 * @param {Interval[]} intervals of all pictures
 * @param {number} room in pixels
 */
export function makeNumberLine(intervals, room) {
  const ends = [...new Set(intervals.flatMap(({ start, end }) => [start, end]))].sort((one, other) => one - other);
  const margin = 10 + CHARACTER * Math.max(1, ...ends.map((end) => String(end).length));
  const gapMin = 2 * DOT + 2;
  const length = Math.max(Math.min(room, LINE_WIDTH_MAX) - 2 * margin, gapMin * ends.length);
  const unit = length / (ends[ends.length - 1] - ends[0] || 1);
  const isToScale = ends.slice(1).every((end, i) => (end - ends[i]) * unit >= gapMin);
  /** @type {(value: number) => number} */
  const xOf = (value) => margin + (isToScale ? (value - ends[0]) * unit : (ends.indexOf(value) * length) / (ends.length - 1));
  return { ends, xOf, isToScale, width: length + 2 * margin };
}

/**
 * Draws each interval in its own row. An end that isn't part of it is hollow.
 * @type {(intervals: Interval[], isClosed: boolean, line: ReturnType<typeof makeNumberLine>) => HTMLElement | undefined}
 */
export function drawIntervals(intervals, isClosed, { ends, xOf, width }) {
  if (intervals.length > INTERVALS_MAX) return undefined;
  const row = intervals.some(({ note }) => note) ? ROW + 10 : ROW;
  const height = row * intervals.length;
  const guides = ends.map((end) => svg("path", { class: "guide", d: `M${xOf(end)},0v${height}` }));
  const parts = intervals.flatMap(({ start, end, note }, i) => {
    const [left, right, y] = [xOf(start), xOf(end), (i + 1) * row - ROW / 2];
    const dots = [svg("circle", { cx: left, cy: y, r: DOT }), svg("circle", { cx: right, cy: y, r: DOT, class: classes({ excluded: !isClosed }) })];
    return [
      svg("g", { class: "interval" }, svg("path", { d: `M${left},${y}H${right}` }), ...dots),
      svg("text", { class: "amount", x: left - 8, y, "data-side": "left" }, String(start)),
      svg("text", { class: "amount", x: right + 8, y, "data-side": "right" }, String(end)),
      ...(note ? [svg("text", { class: "note", x: (left + right) / 2, y: y - 12 }, note)] : []),
    ];
  });
  const spoken = intervals.map(({ start, end, note }) => `${start} to ${end}${note ? ` (${note})` : ""}`);
  return nodeFigure(isClosed ? "Closed intervals" : "Half-open intervals", spoken.join(", "), width, height, [...guides, ...parts]);
}

/**
 * @param {number[]} heights
 * @param {{tallest: number, areWalls: boolean, marksAt: (index: number) => string[]}} look `tallest` is that of all pictures; walls have no width
 * @param {number} room in pixels
 */
export function drawHeights(heights, { tallest, areWalls, marksAt }, room) {
  if (heights.length > BARS_MAX || heights.some((height) => height < 0)) return undefined;
  const pitch = Math.max(18, 4 + CHARACTER * String(tallest).length, Math.min(30, Math.floor((room - 2) / heights.length)));
  const unit = Math.min(ROW, BAR_HEIGHT_MAX / tallest);
  const ground = 18 + tallest * unit;
  const width = areWalls ? 4 : pitch;
  const marks = heights.map((_, i) => marksAt(i).join(", "));
  const parts = heights.flatMap((height, i) => {
    const [x, y] = [1 + (i + 0.5) * pitch, ground - (height && Math.max(2, height * unit))];
    return [
      svg("rect", { class: "height", x: x - width / 2, y, width, height: ground - y }),
      svg("text", { class: "amount", x, y: y - 9 }, String(height)),
      svg("text", { class: "note", x, y: ground + 11 }, String(i)),
      ...(marks[i] ? [svg("text", { class: "pointer", x, y: ground + 26 }, marks[i])] : []),
    ];
  });
  const baseline = svg("path", { class: "link", d: `M1,${ground}h${heights.length * pitch}` });
  const spoken = `Heights from left to right: ${heights.map((height, i) => (marks[i] ? `${height} (${marks[i]})` : height)).join(", ")}`;
  return nodeFigure(areWalls ? "Walls" : "Bars", spoken, 2 + heights.length * pitch, ground + (marks.some(Boolean) ? 36 : 20), [...parts, baseline]);
}
