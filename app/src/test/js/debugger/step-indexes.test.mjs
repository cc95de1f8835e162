import assert from "node:assert/strict";
import { test } from "node:test";
import { guessIndexes } from "../../../main/resources/onsite/static/debugger/step-indexes.js";

const indexesOf = (array, source, language) => [...guessIndexes(source, language).get(array).names].sort();

test("the bounds of a binary search are indexes, too", () => {
  assert.deepEqual(indexesOf("nums", "mid = (low + high) >> 1\nx = nums[mid]", "python"), ["high", "low", "mid"]);
});

test("an offset from a known index gets no label", () => {
  assert.deepEqual(indexesOf("dp", "dp[i] = dp[i - 1];", "java"), ["i"]);
});

test("comments and strings don't count", () => {
  assert.deepEqual(indexesOf("a", 'a[i] = "a[j]"; // a[k]', "java"), ["i"]);
});

test("a grid access has a row and a column", () => {
  assert.deepEqual(guessIndexes("\ngrid[r][c] = 0;", "java").get("grid").cells, [{ row: "r", column: "c", line: 2 }]);
});
