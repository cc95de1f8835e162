import assert from "node:assert/strict";
import { test } from "node:test";
import { ownNames } from "../../../main/resources/onsite/static/voice/own-names.js";

test("lists the boxes, and then identifiers as people say them", () => {
  const code = "maxLen = 0  # a deque would do\nlast_seen = {}\nfor ch in 'some text':\n    last_seen[ch] = maxLen\n    return last_seen.get(ch)";
  assert.deepEqual(ownNames(["Orders DB"], code), ["Orders DB", "last seen", "max len", "get"]);
});
