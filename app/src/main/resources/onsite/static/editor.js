// The code editor: CodeMirror 6, in the page's own colors.
import { EditorView, basicSetup } from "codemirror";
import { Compartment, EditorState, Prec, Transaction } from "@codemirror/state";
import { keymap } from "@codemirror/view";
import { isolateHistory } from "@codemirror/commands";
import { HighlightStyle, language as languageFacet, syntaxHighlighting } from "@codemirror/language";
import { lintGutter, setDiagnostics, lintKeymap } from "@codemirror/lint";
import { tags } from "@lezer/highlight";
import { modeOf, withMode } from "./modes.js";
import { typing } from "./typing.js";

const UNITS = { go: "\t", text: "  " };

const colors = HighlightStyle.define([
  { tag: [tags.keyword, tags.modifier, tags.operatorKeyword, tags.controlKeyword], color: "var(--code-keyword)" },
  { tag: [tags.string, tags.character, tags.special(tags.string)], color: "var(--code-string)" },
  { tag: [tags.number, tags.bool, tags.null, tags.atom, tags.self], color: "var(--code-number)" },
  { tag: [tags.lineComment, tags.blockComment, tags.docComment], color: "var(--code-comment)", fontStyle: "italic" },
  { tag: [tags.typeName, tags.className, tags.namespace], color: "var(--code-type)" },
  { tag: [tags.definition(tags.variableName), tags.function(tags.definition(tags.variableName)), tags.definition(tags.propertyName)], color: "var(--code-name)" },
  { tag: [tags.annotation, tags.meta], color: "var(--ink-2)" },
]);

const look = EditorView.theme({
  "&": { color: "var(--ink)", backgroundColor: "var(--ground)", fontSize: "0.8125rem" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.55" },
  ".cm-content": { caretColor: "var(--ink)", padding: "8px 0" },
  ".cm-cursor, .cm-dropCursor": { borderLeftColor: "var(--ink)", borderLeftWidth: "2px" },
  "&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground": { backgroundColor: "var(--editor-selection)" },
  ".cm-gutters": { backgroundColor: "var(--ground)", color: "var(--ink-2)", borderRight: "1px solid var(--line)" },
  ".cm-activeLine": { backgroundColor: "var(--editor-active-line)" },
  ".cm-activeLineGutter": { backgroundColor: "var(--editor-active-line)", color: "var(--ink)" },
  ".cm-selectionMatch": { backgroundColor: "var(--editor-same-text)" },
  "&.cm-focused .cm-matchingBracket": { backgroundColor: "var(--editor-bracket)", outline: "1px solid var(--line-strong)" },
  ".cm-foldPlaceholder": { backgroundColor: "var(--ground-3)", border: "none", color: "var(--ink-2)" },
  ".cm-panels": { backgroundColor: "var(--ground-2)", color: "var(--ink)" },
  ".cm-panels.cm-panels-top": { borderBottom: "1px solid var(--line)" },
  ".cm-panels.cm-panels-bottom": { borderTop: "1px solid var(--line)" },
  ".cm-textfield": { backgroundColor: "var(--ground)", border: "1px solid var(--line-strong)", borderRadius: "4px" },
  ".cm-button": { backgroundImage: "none", backgroundColor: "var(--ground)", border: "1px solid var(--line-strong)", borderRadius: "4px", color: "var(--ink)" },
  ".cm-tooltip": { backgroundColor: "var(--ground)", color: "var(--ink)", border: "1px solid var(--line-strong)", borderRadius: "4px" },
  ".cm-tooltip-autocomplete > ul > li[aria-selected]": { backgroundColor: "var(--accent-fill)", color: "#fff" },
  ".cm-diagnostic": { whiteSpace: "pre-wrap", fontFamily: "var(--mono)", padding: "4px 8px" },
  ".cm-diagnostic-error": { borderLeftColor: "var(--wa)" },
  ".cm-diagnostic-warning": { borderLeftColor: "var(--tle)" },
  ".cm-searchMatch": { backgroundColor: "var(--editor-match)" },
  ".cm-searchMatch-selected": { backgroundColor: "var(--editor-current-match)" },
});

/**
 * @param host the element it fills
 * @param keys bindings that go before the editor's own
 * @param key names what is open, if the language isn't enough
 * @param locked tells by its key whether a text is read-only
 * @param onChange called after each edit with the whole text
 */
export function makeEditor({ host, nonce, language, text, keys, onChange, key = language, locked = () => false }) {
  const speaks = new Compartment();
  const languageOf = (id) => [
    modeOf(id) ?? [],
    typing(UNITS[id] ?? "    "),
    EditorState.tabSize.of(4),
    EditorView.contentAttributes.of({ tabindex: "0", "aria-label": `${id === "text" ? "Text" : `Code in ${id}`}. Escape, then Tab leaves the editor.` }),
  ];
  let quiet = false;
  const stateOf = (content, id, name) =>
    EditorState.create({
      doc: content,
      extensions: [
        Prec.highest(keymap.of(keys)),
        basicSetup,
        EditorState.readOnly.of(locked(name)),
        keymap.of(lintKeymap),
        speaks.of(languageOf(id)),
        lintGutter(),
        syntaxHighlighting(colors),
        look,
        EditorView.cspNonce.of(nonce),
        EditorView.updateListener.of((update) => {
          if (update.docChanged && !quiet) onChange(update.state.doc.toString());
        }),
      ],
    });
  const view = new EditorView({ state: stateOf(text, language, key), parent: host });
  // After Escape, Tab leaves until the next key or click. CodeMirror alone allows two seconds, and none if Escape closed something.
  view.dom.addEventListener("keydown", (event) => event.key === "Escape" && view.setTabFocusMode(Infinity));
  for (const type of ["pointerdown", "focusout"]) view.dom.addEventListener(type, () => view.setTabFocusMode(-1));
  const kept = new Map();
  let now = key;
  let spoken = language;

  /** Code is plain text until its mode has loaded. */
  function loadMode(id) {
    withMode(id, (mode) => {
      if (spoken === id && view.state.facet(languageFacet) !== mode.language) view.dispatch({ effects: speaks.reconfigure(languageOf(id)) });
    });
  }
  loadMode(language);

  /** Shows what was typed elsewhere. It changes only the part that differs, so that the cursor stays in place. */
  function follow(content) {
    const old = view.state.doc.toString();
    if (old === content) return;
    const most = Math.min(old.length, content.length);
    let start = 0;
    while (start < most && old[start] === content[start]) start++;
    let end = 0;
    while (end < most - start && old[old.length - 1 - end] === content[content.length - 1 - end]) end++;
    quiet = true;
    view.dispatch({ changes: { from: start, to: old.length - end, insert: content.slice(start, content.length - end) } });
    quiet = false;
  }

  return {
    view,
    text: () => view.state.doc.toString(),
    focus: () => view.focus(),
    /** The first line of what's selected. */
    selected: () => view.state.sliceDoc(view.state.selection.main.from, view.state.selection.main.to).split("\n")[0],
    /** Replaces everything in one step, which Ctrl+Z takes back. */
    replace(content) {
      view.dispatch({
        changes: { from: 0, to: view.state.doc.length, insert: content },
        // A step of its own, even right after typing: undo must bring back exactly what was there.
        annotations: [Transaction.addToHistory.of(true), isolateHistory.of("full")],
        selection: { anchor: 0 },
        scrollIntoView: true,
      });
    },
    /** Shows another language or file; each keeps its own history of edits and its cursor. */
    speak(id, content, next = id) {
      kept.set(now, view.state);
      quiet = true;
      view.setState(kept.get(next) ?? stateOf(content, id, next));
      quiet = false;
      now = next;
      loadMode((spoken = id));
      follow(content);
    },
    follow,
    /** Marks lines of the code. @param messages {line, column, severity, text}, counted from 1 */
    mark(messages) {
      const document = view.state.doc;
      const marks = messages
        .filter((message) => message.line >= 1)
        .map(({ line, column, severity, text }) => {
          const at = document.line(Math.min(line, document.lines));
          const lead = at.text.length - at.text.trimStart().length;
          const from = Math.min(at.from + (column > 0 ? column - 1 : lead), at.to);
          const word = /^[\w$]+/.exec(document.sliceString(from, at.to));
          const to = column > 0 && word ? from + word[0].length : at.to;
          return { from, to: Math.max(from, to), severity, message: text };
        })
        .sort((a, b) => a.from - b.from);
      view.dispatch(setDiagnostics(view.state, marks));
    },
    scrollTo(line) {
      const at = view.state.doc.line(Math.max(1, Math.min(line, view.state.doc.lines)));
      view.dispatch({ effects: EditorView.scrollIntoView(at.from, { y: "center" }) });
    },
    goTo(line, column) {
      const at = view.state.doc.line(Math.max(1, Math.min(line, view.state.doc.lines)));
      const position = Math.min(at.from + Math.max(0, column - 1), at.to);
      view.dispatch({ selection: { anchor: position }, effects: EditorView.scrollIntoView(position, { y: "center" }) });
      view.focus();
    },
  };
}
