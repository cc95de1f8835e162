import assert from "node:assert/strict";
import { test } from "node:test";
import { aligned, arrowPath, contains, freeSpot } from "../../../main/resources/onsite/static/whiteboard/board-geometry.js";

const box = (x, y, width = 150, height = 54) => ({ x, y, width, height });

test("an arrow stops just outside both boxes", () => {
  assert.equal(arrowPath(box(0, 0, 92, 40), box(200, 0, 92, 40)), "M50 0L150 0");
});

test("a point snaps only on the axis where it's almost in line", () => {
  assert.deepEqual(aligned({ x: 105, y: 230.4 }, [box(100, 200)]), { x: 100, y: 230 });
});

test("a new part goes to the right of a taken spot", () => {
  assert.deepEqual(freeSpot({ x: 0, y: 0 }, [box(0, 0)], box(0, 0, 2000, 1000)), box(220, 0));
});

test("a new part goes below a taken spot if the right is out of view", () => {
  assert.deepEqual(freeSpot({ x: 0, y: 0 }, [box(0, 0)], box(0, 0, 400, 1000)), box(0, 125));
});

test("a box contains one that touches its edge, but not one that sticks out", () => {
  assert.equal(contains(box(0, 0, 100, 100), box(40, 0, 20, 20)), true);
  assert.equal(contains(box(0, 0, 100, 100), box(41, 0, 20, 20)), false);
});
