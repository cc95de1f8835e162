// Marks in the code: those of a result, and the compile errors that are found while typing.
import { forEachDiagnostic, setDiagnostics } from "@codemirror/lint";

/** @typedef {{line: number, column: number, severity: string, text: string}} Message counted from 1 */

/** Go complains about a variable until a later line uses it. */
const PREMATURE = /declared (and|but) not used|imported and not used/;

/**
 * @param {any} doc
 * @param {Message} message
 */
function diagnostic(doc, { line, column, severity, text }) {
  const at = doc.line(Math.min(line, doc.lines));
  const lead = at.text.length - at.text.trimStart().length;
  const from = Math.min(at.from + (column > 0 ? column - 1 : lead), at.to);
  const word = /^[\w$]+/.exec(doc.sliceString(from, at.to));
  const to = column > 0 && word ? from + word[0].length : at.to;
  return { from, to: Math.max(from, to), severity, message: text };
}

/** @param {any} view CodeMirror comes without its types */
export function makeMarks(view) {
  /** @type {Message[]} */
  let flagged = [];
  let typedLine = Infinity;
  const cursorLine = () => view.state.doc.lineAt(view.state.selection.main.head).number;

  /** @returns {any[]} */
  function ofResult() {
    /** @type {any[]} */
    const marks = [];
    forEachDiagnostic(view.state, (/** @type {any} */ mark, /** @type {number} */ from, /** @type {number} */ to) => mark.live || marks.push({ ...mark, from, to }));
    return marks;
  }

  /** Errors in the line that's being typed wait until the cursor leaves it. So do those below, which it often causes. */
  function show(marks = ofResult()) {
    const { doc } = view.state;
    const taken = marks.map(({ from }) => doc.lineAt(from).number);
    const live = flagged
      .filter(({ line, text }) => line < typedLine && !taken.includes(line) && (typedLine === Infinity || !PREMATURE.test(text)))
      .map((message) => ({ ...diagnostic(doc, message), live: true }));
    view.dispatch(setDiagnostics(view.state, [...marks, ...live].sort((one, other) => one.from - other.from)));
  }

  /** @param {Message[]} messages */
  function flag(messages) {
    const changes = flagged.length + messages.length > 0;
    flagged = messages;
    if (changes) show();
  }

  return {
    /** Marks the lines that a result names. The marks move with the edits. @param {Message[]} messages */
    mark: (messages) => show(messages.filter(({ line }) => line >= 1).map((message) => diagnostic(view.state.doc, message))),
    /** Marks the compile errors of the text as it is now. The next edit removes them. */
    flag,
    /** @param {any} update */
    follow(update) {
      if (update.docChanged) {
        typedLine = cursorLine();
        flag([]);
      } else if (typedLine !== Infinity && (cursorLine() !== typedLine || (update.focusChanged && !view.hasFocus))) {
        typedLine = Infinity;
        flag(flagged);
      }
    },
  };
}
