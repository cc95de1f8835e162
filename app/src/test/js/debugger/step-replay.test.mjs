import assert from "node:assert/strict";
import { test } from "node:test";
import { replay } from "../../../main/resources/onsite/static/debugger/step-replay.js";

const frame = (name, line, vars = {}) => ({ name, line, vars });
const list = (...items) => ({ type: "list", kind: "list", items });

test("each step sees an object as it was at that step", () => {
  const steps = replay({ steps: [{ heap: { 1: list(7) } }, {}, { heap: { 1: list(8) } }] });
  assert.deepEqual(steps.map((step) => step.object({ ref: "1" }).items[0].scalar), [7, 7, 8]);
});

test("a frame that isn't recorded again carries over", () => {
  const [, step] = replay({
    steps: [
      { depth: 1, frames: { 0: frame("solve", 3, { n: 5 }) } },
      { depth: 2, frames: { 1: frame("visit", 9) } },
    ],
  });
  assert.deepEqual(step.frames[0].vars.get("n"), { scalar: 5 });
  assert.equal(step.line, 9);
  assert.equal(step.continued, 1);
});

test("a JavaScript literal with a next key is a node", () => {
  const [step] = replay({ steps: [{ heap: { 1: { type: "Object", kind: "map", items: [["val", 4], ["next", null]] } } }] });
  const node = step.object({ ref: "1" });
  assert.equal(node.kind, "object");
  assert.deepEqual(node.fields.get("val"), { scalar: 4 });
});

test("a forged recording stays within bounds", () => {
  const [step] = replay({ steps: [{ depth: 1e9, printed: "x".repeat(9999), heap: { 1: list(...Array(9999).fill(0)) } }] });
  assert.equal(step.frames.length, 100);
  assert.equal(step.printed.length, 400);
  assert.equal(step.object({ ref: "1" }).items.length, 100);
  assert.equal(replay({ steps: Array(9999).fill(null) }).length, 2001);
});
