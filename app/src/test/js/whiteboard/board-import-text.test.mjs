import assert from "node:assert/strict";
import { test } from "node:test";
import { compact, looksLikeDrawing } from "../../../main/resources/onsite/static/whiteboard/board-import-text.js";

test("an Excalidraw drawing loses its images and styles, and keeps its bindings", () => {
  const arrow = { type: "arrow", points: [[0, 0], [5, 5]], endBinding: { elementId: "a" }, endArrowhead: null };
  const drawing = { type: "excalidraw", elements: [{ ...arrow, seed: 1 }, { type: "freedraw", points: [[1, 1]] }], files: { a: "data:" } };
  assert.deepEqual(JSON.parse(compact(JSON.stringify(drawing))), { type: "excalidraw", elements: [arrow, { type: "freedraw" }] });
});

test("a draw.io drawing loses its images, and an SVG image all but its diagram", () => {
  assert.equal(compact('<mxfile>\n <a style="image=data:image/png,iVB+/w==;x=1"/></mxfile>'), '<mxfile><a style="image=data:image/png,;x=1"/></mxfile>');
  assert.equal(compact('<?xml version="1.0"?><svg content="&lt;mxfile>"><g/></svg>'), '<svg content="&lt;mxfile>"></svg>');
});

test("any other text goes to the server as it is", () => {
  for (const text of ["graph LR\na --> b", "null", '{"type": "excalidraw", ']) assert.equal(compact(text), text);
});

test("a drawing is told from words", () => {
  assert.ok(looksLikeDrawing("```mermaid\nflowchart TD\n```"));
  assert.ok(!looksLikeDrawing("a social graph"));
});
