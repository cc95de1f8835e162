// Copies a chosen file into the roster's text field, where teachers can check it before they invite anyone.
import { byId } from "../shared/dom.js";
import { decode, forgetFile, isOfficeFile, readFile } from "../shared/file-text.js";

// The server can't send a larger form back with a complaint.
const FORM_BYTES_MAX = 990_000;

const names = /** @type {HTMLTextAreaElement} */ (byId("names"));
const file = /** @type {HTMLInputElement} */ (byId("roster-file"));
const status = byId("file-status");

function checkSize() {
  const isTooLarge = String(new URLSearchParams({ names: names.value })).length > FORM_BYTES_MAX;
  names.setCustomValidity(isTooLarge ? "This roster is too large. Keep only the columns with names and emails." : "");
}

/** @param {string} text */
function take(text) {
  names.value = text;
  checkSize();
}

/** @param {string} sentence */
const complain = (sentence) => Object.assign(status, { className: "complaint", textContent: sentence });

names.addEventListener("input", checkSize);
file.closest(".field")?.removeAttribute("hidden");
file.addEventListener("change", async () => {
  const chosen = file.files?.[0];
  if (!chosen) return;
  forgetFile(status);
  if (await isOfficeFile(chosen)) {
    await readFile(chosen, status, take);
  } else if (chosen.size > Number(status.dataset.fileBytesMax)) {
    complain(status.dataset.fileTooLarge ?? "");
  } else {
    const text = decode(new Uint8Array(await chosen.arrayBuffer()));
    if (text.includes("\0")) complain("That isn't a text or XLSX file. Save it as CSV first.");
    else take(text);
  }
});
