// The whiteboard of a round with a friend. Its design is a shared text, so undo only takes back one's own edits.
import { isolateHistory, redo, undo } from "@codemirror/commands";
import { takeParts } from "../page.js";
import { openWhiteboard } from "./whiteboard.js";

/**
 * The lines that differ, as changes for the editor. One large change would overwrite a friend's edit in between.
 * @param {string} before
 * @param {string} after
 */
function lineChanges(before, after) {
  const [old, wanted] = [before, after].map((text) => text.split(/(?<=\n)/));
  const changes = [];
  for (let i = 0, j = 0, from = 0; i < old.length || j < wanted.length; ) {
    const [removed, added] = nextMatch(old.slice(i), wanted.slice(j));
    const to = from + old.slice(i, i + removed).join("").length;
    if (removed + added > 0) changes.push({ from, to, insert: wanted.slice(j, j + added).join("") });
    from = to + (old[i + removed]?.length ?? 0);
    i += removed + 1;
    j += added + 1;
  }
  return changes;
}

/**
 * The fewest lines to skip in each list until both have the same line.
 * @param {string[]} old
 * @param {string[]} wanted
 */
function nextMatch(old, wanted) {
  for (let skipped = 0; skipped < old.length + wanted.length; skipped++) {
    for (let i = 0; i <= skipped && i < old.length; i++) if (old[i] === wanted[skipped - i]) return [i, skipped - i];
  }
  return [old.length, wanted.length];
}

/**
 * @param {string} address of the round
 * @param {{text: () => string, view: {dispatch: (transaction: object) => void}}} editor
 */
export function openSharedBoard(address, { text, view }) {
  /** @param {string} after */
  function write(after) {
    if (after !== text()) view.dispatch({ changes: lineChanges(text(), after), annotations: isolateHistory.of("full") });
  }
  return openWhiteboard({
    url: `${address}/picture`,
    source: { text, write, undo: () => undo(view), redo: () => redo(view) },
    onChange: (html) => takeParts(html, ["mistakes"]),
  });
}
