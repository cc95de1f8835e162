// Marks the current line and the waiting callers in the editor.
import { Facet, StateEffect } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

/** @import {Step} from "./step-replay.js" */

const WORDS = { line: "next", return: "returns", throw: "throws" };
const installed = Facet.define();

/**
 * @param {any} view CodeMirror comes without its types
 * @returns {(step: Step | undefined) => void} marks a step, or removes the marks
 */
export function makeStepMarks(view) {
  /** @type {Map<number, string>} */
  let words = new Map();
  const decorations = EditorView.decorations.of((/** @type {any} */ { state: { doc } }) => {
    const marks = [...words].filter(([line]) => line >= 1 && line <= doc.lines);
    return Decoration.set(marks.map(([line, word]) => Decoration.line({ attributes: { "data-mark": word } }).range(doc.line(line).from)), true);
  });

  return (step) => {
    words = new Map(step?.frames.map(({ line }, i) => [line, i === step.frames.length - 1 ? WORDS[step.event] : "waiting"]));
    // Each language has its own state.
    const effects = view.state.facet(installed).length ? [] : [StateEffect.appendConfig.of([installed.of(true), decorations])];
    const { doc } = view.state;
    if (step && step.line >= 1 && step.line <= doc.lines) effects.push(EditorView.scrollIntoView(doc.line(step.line).from, { yMargin: 48 }));
    view.dispatch({ effects });
  };
}
