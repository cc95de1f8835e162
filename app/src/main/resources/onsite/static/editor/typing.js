// Keyboard handling. Completion, bracket closing and auto-indent never change what the user typed.
import { acceptCompletion, autocompletion, currentCompletions, selectedCompletionIndex, setSelectedCompletion } from "@codemirror/autocomplete";
import { indentLess, indentMore } from "@codemirror/commands";
import { indentUnit, language } from "@codemirror/language";
import { MapMode, Prec, StateField } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { endsInText, firstIndent, textsOf } from "./source-text.js";

// CodeMirror comes without its types.
/** @typedef {any} State */
/** @typedef {any} View */

const OPENERS = "([{";
const CLOSERS = ")]}";
const LINES_READ = 200;

/**
 * Finds how the text around the cursor is indented.
 * @param {State} state
 * @param {string} usual the unit for a text that has no indentation yet
 * @returns {string}
 */
function unitOf({ doc, selection }, usual) {
  let indent = "";
  for (let number = doc.lineAt(selection.main.head).number, left = LINES_READ; !indent && number > 0 && left > 0; number--, left--) {
    indent = /^(\t| {2})?/.exec(doc.line(number).text)?.[0] ?? "";
  }
  if (indent === "\t") return indent;
  const start = doc.sliceString(0, doc.line(Math.min(doc.lines, LINES_READ)).to);
  const block = firstIndent(start) ?? usual;
  return indent && block === "\t" ? "    " : block;
}

/**
 * Accepts a suggestion, indents the line, or inserts a tab stop inside it.
 * @param {View} view
 * @returns {boolean}
 */
function pressTab(view) {
  if (currentCompletions(view.state).length > 0) {
    if (selectedCompletionIndex(view.state) === null) view.dispatch({ effects: setSelectedCompletion(0) });
    if (acceptCompletion(view)) return true;
  }
  const { state } = view;
  const { empty, head } = state.selection.main;
  if (state.readOnly || !empty || !state.sliceDoc(state.doc.lineAt(head).from, head).trim()) return indentMore(view);
  view.dispatch(state.replaceSelection(state.facet(indentUnit)), { userEvent: "input.type", scrollIntoView: true });
  return true;
}

/** @typedef {{opener: number, closer: number}} Pair */

/** The pairs of brackets that Enter has put on separate lines. */
const splitPairs = StateField.define({
  create: () => [],
  /**
   * @param {Pair[]} pairs
   * @param {any} edit a transaction
   */
  update(pairs, edit) {
    if (!edit.docChanged) return pairs;
    const { doc, selection } = edit.startState;
    const { head } = selection.main;
    const kind = CLOSERS.indexOf(doc.sliceString(head, head + 1) || " ");
    const splits = edit.isUserEvent("input") && edit.newDoc.lines > doc.lines && kind >= 0 && doc.sliceString(head - 1, head) === OPENERS[kind];
    /** @param {number} at */
    const moved = (at) => edit.changes.mapPos(at, 1, MapMode.TrackAfter);
    return [...pairs, ...(splits ? [{ opener: head - 1, closer: head }] : [])]
      .map(({ opener, closer }) => ({ opener: moved(opener), closer: moved(closer) }))
      .filter(({ opener, closer }) => opener !== null && closer !== null);
  },
});

/**
 * Removes comments and strings, including one that isn't finished yet. The syntax tree doesn't know those.
 * @param {State} state
 * @param {string} source
 * @returns {string}
 */
function codeOf(state, source) {
  return source.replace(textsOf(state.facet(language)?.name), "");
}

/** @type {(code: string, closer: string) => boolean} */
const isBalanced = (code, closer) => code.split(closer).length === code.split(OPENERS[CLOSERS.indexOf(closer)]).length;

/**
 * Finds the bracket on a later line that the editor has already added for the one that is being typed.
 * @param {State} state
 * @param {number} at
 * @param {string} typed
 * @returns {number | undefined}
 */
function addedCloser(state, at, typed) {
  /** @type {Pair[]} */
  const pairs = state.field(splitPairs);
  const pair = pairs.find(({ opener, closer }) => opener < at && at < closer && state.sliceDoc(at, closer + 1).trimStart() === typed);
  return pair && isBalanced(codeOf(state, state.sliceDoc(pair.opener + 1, at)), typed) ? pair.closer : undefined;
}

/**
 * Handles the brackets and quotes for which CodeMirror would leave one too many.
 * @param {View} view
 * @param {number} from
 * @param {number} to
 * @param {string} typed
 * @returns {boolean}
 */
function typeBracket(view, from, to, typed) {
  const { state } = view;
  if (state.readOnly || view.compositionStarted || from !== to || state.selection.ranges.length > 1 || !/^[()[\]{}'"`]$/.test(typed)) return false;
  /** @type {(start: number, end: number, insert: string, cursor: number) => boolean} */
  const edit = (start, end, insert, cursor) => {
    view.dispatch({ changes: { from: start, to: end, insert }, selection: { anchor: cursor }, userEvent: "input.type", scrollIntoView: true });
    return true;
  };
  const source = state.sliceDoc(0, from);
  const spoken = state.facet(language)?.name;
  if (endsInText(source, spoken)) {
    const isThere = state.sliceDoc(from, from + 1) === typed && !endsInText(source + typed, spoken);
    return edit(from, from, isThere ? "" : typed, from + 1);
  }
  if (/["']/.test(typed) && source.endsWith(typed + typed)) return edit(from, from, typed, from + 1);
  if (!CLOSERS.includes(typed)) return false;
  if (state.sliceDoc(from, from + 1) === typed && isBalanced(codeOf(state, state.doc.toString()), typed)) return edit(from, from, "", from + 1);
  const closer = addedCloser(state, from, typed);
  if (closer === undefined) return false;
  const line = state.doc.lineAt(from);
  const [start, end] = source.slice(line.from).trim() ? [from, closer] : [line.from, state.doc.lineAt(closer).from];
  return edit(start, end, "", closer + 1 - (end - start));
}

/**
 * Types over a selection. Left to itself, Chromium would keep the old text's color in a style attribute, which the
 * Content Security Policy refuses.
 * @param {InputEvent} event
 * @param {View} view
 * @returns {boolean}
 */
function typeOverSelection({ inputType, data, cancelable }, view) {
  const { state } = view;
  const { from, to, empty } = state.selection.main;
  if (inputType !== "insertText" || !data || !cancelable || empty || state.readOnly || view.compositionStarted) return false;
  const replace = () => state.update(state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
  /** @type {Function[]} One of them puts brackets around the selection. */
  const handlers = state.facet(EditorView.inputHandler);
  if (!handlers.some((handle) => handle(view, from, to, data, replace))) view.dispatch(replace());
  return true;
}

/**
 * @param {string} usualUnit how to indent a text that isn't indented yet
 * @returns {unknown[]} extensions of the editor
 */
export function typing(usualUnit) {
  return [
    // Enter only accepts a suggestion that was chosen with the arrow keys.
    autocompletion({ selectOnOpen: false }),
    indentUnit.compute(["doc", "selection"], (/** @type {State} */ state) => unitOf(state, usualUnit)),
    keymap.of([{ key: "Tab", run: pressTab, shift: indentLess }]),
    splitPairs,
    Prec.high(EditorView.inputHandler.of(typeBracket)),
    EditorView.domEventHandlers({ beforeinput: typeOverSelection }),
  ];
}
