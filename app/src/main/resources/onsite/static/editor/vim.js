// Vim keys for the editor, which imports this only if they're turned on. scripts/vim.sh downloads the library.
import { clearSnippet, closeCompletion } from "@codemirror/autocomplete";
import { Prec } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { Vim, getCM, vim } from "@replit/codemirror-vim";

/** @typedef {any} View CodeMirror comes without its types. */

// Every edit is saved anyway, so these do nothing, like :w.
Vim.defineEx("wq", "wq", () => {});
Vim.defineEx("xit", "x", () => {});

/** @type {(view: View) => boolean} Whether it's in normal or visual mode. */
const takesCommands = (view) => getCM(view)?.state.vim?.insertMode === false;

/** Suggestions end with insert mode, and an edit such as `x` doesn't start them. */
const suggestOnlyWhileInserting = EditorView.updateListener.of((/** @type {{view: View}} */ { view }) => {
  // The mode is known only once Vim has finished its command.
  queueMicrotask(() => {
    if (!takesCommands(view)) return;
    closeCompletion(view);
    clearSnippet(view);
  });
});

/** Brackets and quotes don't close themselves. Stepping over a closer would make `.` forget what came before it. */
const plainBrackets = EditorView.inputHandler.of(
  /** @type {(view: View, from: number, to: number, typed: string, insert: () => unknown) => boolean} */
  (view, from, to, typed, insert) => {
    if (takesCommands(view) || !/^[()[\]{}'"`]$/.test(typed)) return false;
    view.dispatch(insert());
    return true;
  },
);

// The library sets some colors inline.
const look = EditorView.theme({
  "&.cm-editor.cm-focused .cm-fat-cursor": { background: "var(--ink)", color: "var(--ground) !important" },
  "&.cm-editor:not(.cm-focused) .cm-fat-cursor": { outlineColor: "var(--ink-2)" },
  ".cm-vim-panel": { alignItems: "center", minHeight: "2em" },
  ".cm-vim-panel *": { color: "var(--ink) !important", fontFamily: "var(--mono) !important" },
  ".cm-vim-panel input": { fontSize: "inherit", height: "auto", minHeight: "0", padding: "0", boxShadow: "none" },
});

export const vimKeys = [
  Prec.high(vim({ status: true })),
  Prec.high(keymap.of([{ key: "Tab", run: takesCommands, shift: takesCommands }])), // it would insert spaces
  Prec.highest(plainBrackets),
  suggestOnlyWhileInserting,
  look,
];
