import assert from "node:assert/strict";
import { test } from "node:test";
import { blanked, endsInText, reindented, splitList } from "../../../main/resources/onsite/static/editor/source-text.js";

test("blanking keeps every position", () => {
  assert.equal(blanked('f("a//b"); // c\ng();', "java"), 'f("""""");     \ng();');
});

test("// starts a comment in Java, but divides in Python", () => {
  assert.equal(endsInText("a // b", "java"), true);
  assert.equal(endsInText("a // b", "python"), false);
});

test("an escaped quote doesn't end a string", () => {
  assert.equal(endsInText(String.raw`s = "a\"`, "java"), true);
  assert.equal(endsInText(String.raw`s = "a\""`, "java"), false);
});

test("a list splits only at its own commas", () => {
  assert.deepEqual(splitList("Map<K, V> map, f(a, b), c"), ["Map<K, V> map", "f(a, b)", "c"]);
});

test("reindenting leaves a multiline string alone", () => {
  const source = 'def f():\n    return """\n    text"""\n';
  assert.equal(reindented(source, "python", "\t"), 'def f():\n\treturn """\n    text"""\n');
});

test("Python with uneven indentation isn't reindented", () => {
  const source = "def f():\n    if a:\n      b()\n";
  assert.equal(reindented(source, "python", "\t"), source);
});
