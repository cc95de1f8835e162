import assert from "node:assert/strict";
import { test } from "node:test";
import { pronounce } from "../../../main/resources/onsite/static/voice/pronounce.js";

test("reads complexities as a person would", () => {
  assert.equal(pronounce("O(n²)"), "O of n squared");
  assert.equal(pronounce("O(2ⁿ)"), "O of 2 to the power of n");
  assert.equal(pronounce("O(n!)"), "O of n factorial");
});

test("reads indexes, comparisons and names", () => {
  assert.equal(pronounce("nums[i] <= maxSum"), "nums at i is at most max Sum");
  assert.equal(pronounce("a != b"), "a is not b");
});

test("tells a minus sign from a hyphen", () => {
  assert.equal(pronounce("A well-known trick returns -1."), "A well-known trick returns minus 1.");
});

test("spells out a string of brackets", () => {
  assert.equal(pronounce('"(]"'), "open paren, close bracket");
});
