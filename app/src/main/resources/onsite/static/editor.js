// The code editor: CodeMirror 6, in the page's own colors.
import { EditorView, basicSetup } from "codemirror";
import { Compartment, EditorState, Prec, Transaction } from "@codemirror/state";
import { keymap, showPanel } from "@codemirror/view";
import { autocompletion } from "@codemirror/autocomplete";
import { isolateHistory } from "@codemirror/commands";
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { lintGutter, lintKeymap } from "@codemirror/lint";
import { tags } from "@lezer/highlight";
import { libraryOf, membersIn } from "./editor/completion.js";
import { makeMarks } from "./editor/marks.js";
import { modeOf, withMode } from "./editor/modes.js";
import { namesIn } from "./editor/names.js";
import { onPreference, preferences, unitOf } from "./editor/preferences.js";
import { reindented } from "./editor/source-text.js";
import { namesInSchema } from "./editor/sql.js";
import { typing } from "./editor/typing.js";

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
  "&": { color: "var(--ink)", backgroundColor: "var(--ground)", fontSize: "var(--editor-size)" },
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
  ".cm-types-note": { color: "var(--ink-2)", padding: "2px 10px" },
  ".cm-textfield": { backgroundColor: "var(--ground)", border: "1px solid var(--line-strong)", borderRadius: "4px" },
  ".cm-button": { backgroundImage: "none", backgroundColor: "var(--ground)", border: "1px solid var(--line-strong)", borderRadius: "4px", color: "var(--ink)" },
  ".cm-tooltip": { backgroundColor: "var(--ground)", color: "var(--ink)", border: "1px solid var(--line-strong)", borderRadius: "4px" },
  ".cm-tooltip-autocomplete > ul > li[aria-selected]": { backgroundColor: "var(--accent-fill)", color: "#fff" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: "var(--mono)", maxWidth: "min(480px, 80vw)" },
  ".cm-completionDetail": { fontStyle: "normal", marginLeft: "0" },
  ".cm-completionIcon": { display: "none" },
  ".cm-tooltip-lint": { maxWidth: "min(640px, 90vw)" },
  ".cm-diagnostic": { whiteSpace: "pre-wrap", fontFamily: "var(--mono)", padding: "4px 8px" },
  ".cm-diagnostic-error": { borderLeftColor: "var(--wa)" },
  ".cm-diagnostic-warning": { borderLeftColor: "var(--tle)" },
  ".cm-searchMatch": { backgroundColor: "var(--editor-match)" },
  ".cm-searchMatch-selected": { backgroundColor: "var(--editor-current-match)" },
});

/** Without suggestions, CodeMirror doesn't offer keywords or local names either. */
function suggesting(id, wanted, autoImports) {
  if (!wanted || id === "text") return autocompletion({ override: [] });
  if (id === "sql") return autocompletion({ override: [namesInSchema] });
  return [
    autocompletion({ override: [membersIn(id), namesIn(id, autoImports)] }),
    EditorView.domEventHandlers({ keydown: () => void libraryOf(id) }),
  ];
}

const typesNote = showPanel.of(() => ({
  dom: Object.assign(document.createElement("div"), { className: "cm-types-note", textContent: "Onsite runs TypeScript without checking types." }),
}));

/** The extension from vim.js, once it has loaded. */
let vimKeys = null;

/** F12, or a click with Ctrl or Cmd. Alt and a click adds a cursor instead. */
const askingForDefinitions = (ask) => [
  keymap.of([{ key: "F12", run: (view) => (ask(view.state.selection.main.head), true) }]),
  EditorView.clickAddsSelectionRange.of((event) => event.altKey),
  EditorView.domEventHandlers({
    mousedown(event, view) {
      const at = (event.ctrlKey || event.metaKey) && event.button === 0 ? view.posAtCoords({ x: event.clientX, y: event.clientY }) : null;
      if (at !== null) ask(at);
      return at !== null;
    },
  }),
];

/**
 * @param host the element it fills
 * @param keys bindings that go before the editor's own
 * @param key names what is open, if the language isn't enough
 * @param locked tells by its key whether a text is read-only
 * @param onChange called after each edit with the whole text
 * @param interview whether it's a mock interview, which has no suggestions
 * @param shared whether others wrote the text, too, so that the setting for indentation must not rewrite it
 * @param autoImports whether the judge adds the usual imports, so that their names can be suggested
 * @param onDefinition called with a position whose definition is wanted; left out if there's only one file
 */
export function makeEditor({
  host, nonce, language, text, keys, onChange, onDefinition,
  key = language, locked = () => false, interview = false, shared = false, autoImports = false,
}) {
  const speaks = new Compartment();
  const languageOf = (id) => [
    modeOf(id) ?? [],
    typing(unitOf(id)),
    suggesting(id, !interview && preferences().suggestions, autoImports),
    preferences().vim && vimKeys ? vimKeys : [],
    id === "typescript" ? typesNote : [],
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
        onDefinition ? askingForDefinitions(onDefinition) : [],
        speaks.of(languageOf(id)),
        lintGutter(),
        syntaxHighlighting(colors),
        look,
        EditorView.cspNonce.of(nonce),
        EditorView.updateListener.of((update) => {
          marks.follow(update);
          if (update.docChanged && !quiet) onChange(update.state.doc.toString());
        }),
      ],
    });
  const view = new EditorView({ state: stateOf(text, language, key), parent: host });
  const marks = makeMarks(view);
  // After Escape, Tab leaves until the next key or click. CodeMirror alone allows two seconds, and none if Escape closed something.
  // Listen in both phases: Vim stops an Escape that it handles, and CodeMirror sets its two seconds in between.
  for (const capture of [true, false]) {
    view.dom.addEventListener("keydown", (event) => event.key === "Escape" && view.setTabFocusMode(Infinity), { capture });
  }
  view.dom.addEventListener("pointerdown", () => view.setTabFocusMode(-1));
  view.contentDOM.addEventListener("focusout", () => view.setTabFocusMode(-1));
  const kept = new Map();
  let now = key;
  let spoken = language;

  const configure = () => view.dispatch({ effects: speaks.reconfigure(languageOf(spoken)) });
  /** Code is plain text until its mode has loaded. */
  const loadMode = (id) => modeOf(id) || withMode(id, () => spoken === id && configure());
  loadMode(language);

  /** Without a connection, the usual keys stay. */
  async function chooseKeys() {
    if (preferences().vim) vimKeys ??= await import("./editor/vim.js").then((module) => module.vimKeys, () => null);
    configure();
  }
  if (preferences().vim) chooseKeys();

  /** Changes only the start of each line, so that the cursor stays in place. Ctrl+Z takes it back. */
  function reindent() {
    const { doc } = view.state;
    const lead = (line) => /^\s*/.exec(line)[0];
    const changes = reindented(doc.toString(), spoken, unitOf(spoken)).split("\n").flatMap((line, index) => {
      const { from, text: old } = doc.line(index + 1);
      return line === old ? [] : [{ from, to: from + lead(old).length, insert: lead(line) }];
    });
    view.dispatch({ changes, annotations: isolateHistory.of("full") });
  }

  onPreference("size", () => view.requestMeasure());
  onPreference("suggestions", configure);
  onPreference("vim", chooseKeys);
  onPreference("indent", () => {
    configure();
    if (!shared && spoken !== "text" && !view.state.readOnly) reindent();
  });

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
      marks.flag([]);
      kept.set(now, view.state);
      // Reading the layout finishes pending measurements. Later, a tooltip's would look for its place in the new text.
      view.lineBlockAtHeight(0);
      quiet = true;
      view.setState(kept.get(next) ?? stateOf(content, id, next));
      quiet = false;
      now = next;
      spoken = id;
      configure(); // a setting may have changed while this text was away
      loadMode(id);
      follow(content);
    },
    follow,
    mark: marks.mark,
    flag: marks.flag,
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
