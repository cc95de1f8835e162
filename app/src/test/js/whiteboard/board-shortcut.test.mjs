import assert from "node:assert/strict";
import { test } from "node:test";
import { shortcutKey } from "../../../main/resources/onsite/static/whiteboard/board-shortcut.js";

test("a letter of another script counts as the Latin one in its place", () => {
  assert.equal(shortcutKey({ key: "я", code: "KeyZ" }), "z");
  assert.equal(shortcutKey({ key: "Я", code: "KeyZ" }), "z");
  assert.equal(shortcutKey({ key: "ν", code: "KeyN" }), "n");
  assert.equal(shortcutKey({ key: "ภ", code: "Digit4" }), "4");
});

test("a Latin layout keeps its own letters, wherever they are", () => {
  assert.equal(shortcutKey({ key: "z", code: "KeyY" }), "z");
  assert.equal(shortcutKey({ key: "é", code: "Digit2" }), "é");
  assert.equal(shortcutKey({ key: "Enter", code: "Enter" }), "Enter");
});
