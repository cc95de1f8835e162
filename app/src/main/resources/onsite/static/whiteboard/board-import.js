// Brings a drawing from another tool onto the whiteboard: from the clipboard, the file picker, or a drop.
import { say } from "../page.js";
import { byId } from "../shared/dom.js";
import { compact } from "./board-import-text.js";

/** @typedef {import("./board-state.js").Board} Board */

/** The server accepts forms of up to 1 MB, and this one also has the design. */
const ENCODED_LENGTH_MAX = 800_000;
const FILE_BYTES_MAX = 50_000_000;
const TOO_LARGE = "This drawing is too large: the limit is about 500 KB without its images. Copy only the part that you need.";
const FILE_TOO_LARGE = "This file is larger than 50 MB, the limit for a drawing. Copy only the part that you need.";
const IMAGE = "Onsite can't read an image. Use a draw.io or Excalidraw drawing, or a Mermaid flowchart.";

/**
 * @param {Board} board
 * @param {string} text
 */
export async function importText(board, text) {
  const drawing = compact(text);
  if (new URLSearchParams({ drawing }).toString().length > ENCODED_LENGTH_MAX) return board.notify(TOO_LARGE);
  const before = board.source.text();
  board.select([]);
  board.focus();
  board.send({ what: "import", drawing });
  await board.queue.run();
  if (board.source.text() === before) return;
  board.viewport.fit();
  say("Added the drawing");
}

/**
 * @param {Board} board
 * @param {File} file
 */
export async function importFile(board, file) {
  // An SVG image from draw.io includes its diagram.
  if (file.type.startsWith("image/") && file.type !== "image/svg+xml") return board.notify(IMAGE);
  if (file.size > FILE_BYTES_MAX) return board.notify(FILE_TOO_LARGE);
  const text = await file.text().catch(() => undefined);
  return text === undefined ? board.notify(`Onsite couldn't open ${file.name}.`) : importText(board, text);
}

/** @param {Board} board */
export function acceptFiles(board) {
  /** @param {FileList | null | undefined} files */
  async function open(files) {
    if (files && files.length > 1) board.notify("Open one drawing at a time.");
    else if (files?.length) await importFile(board, files[0]);
  }

  const picker = /** @type {HTMLInputElement} */ (byId("board-file"));
  picker.addEventListener("change", async () => {
    await open(picker.files);
    picker.value = ""; // so that choosing the same file again is a change
  });
  board.root.addEventListener("dragover", (event) => event.dataTransfer?.types.includes("Files") && event.preventDefault());
  board.root.addEventListener("drop", (event) => {
    if (!event.dataTransfer?.files.length) return;
    event.preventDefault();
    open(event.dataTransfer.files);
  });
}
