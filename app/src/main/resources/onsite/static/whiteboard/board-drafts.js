// Keeps the edits that the server hasn't applied yet across a reload, with the text that somebody is still typing.
import { finishDraft } from "./board-field.js";

/**
 * @param {import("./board-state.js").Board} board
 * @param {string} drawing tells it from the other drawings of this tab
 */
export function keepUnappliedEdits(board, drawing) {
  const key = `onsite.whiteboard.edits ${drawing}`;

  function store() {
    finishDraft();
    board.inspector.flush();
    try {
      if (board.queue.unapplied.length > 0) sessionStorage.setItem(key, JSON.stringify(board.queue.unapplied));
    } catch {
      // Without storage, there's only the browser's warning.
    }
  }

  /** @returns {import("./board-sync.js").Edit[]} */
  function take() {
    try {
      const edits = JSON.parse(sessionStorage.getItem(key) ?? "[]");
      sessionStorage.removeItem(key);
      return edits;
    } catch {
      return [];
    }
  }

  addEventListener("pagehide", store);
  // A page that comes back from the browser's history still has them in its queue.
  addEventListener("pageshow", ({ persisted }) => persisted && take());
  for (const edit of take()) board.queue.send(edit);
}
