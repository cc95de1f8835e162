// Copies a chosen file into the list's text field, where people can check it before they save.
import { byId } from "../shared/dom.js";
import { forgetFile, isOfficeFile, readFile } from "../shared/file-text.js";

/** @param {string} id */
const field = (id) => /** @type {HTMLInputElement} */ (byId(id));

/** Excel saves "Unicode text" as UTF-16. @param {Uint8Array} bytes */
function decode(bytes) {
  const encoding = bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8";
  return new TextDecoder(encoding).decode(bytes);
}

// The server can't answer a form that is far too large, and the text would be lost.
document.addEventListener("input", ({ target }) => {
  const text = field("list-text");
  if (target !== text) return;
  text.setCustomValidity(text.value.length > Number(text.dataset.max) ? (text.dataset.tooLong ?? "") : "");
});

document.addEventListener("change", async ({ target }) => {
  const chosen = target === field("list-file") && field("list-file").files?.[0];
  if (!chosen) return;
  const [text, name] = [field("list-text"), field("name")];
  let added = "";
  /** Another sheet of the same file replaces the one before. @param {string} content */
  const take = (content) => {
    text.value = [text.value.replace(added, "").trim(), content].filter(Boolean).join("\n");
    added = content;
    name.value ||= chosen.name.replace(/\.\w+$/, "");
    text.dispatchEvent(new Event("input", { bubbles: true }));
  };
  forgetFile(byId("file-status"));
  byId("list-file-trouble").hidden = true;
  if (await isOfficeFile(chosen)) {
    await readFile(chosen, byId("file-status"), take);
    return;
  }
  const content = decode(new Uint8Array(await chosen.arrayBuffer()));
  if (content.includes("\0")) byId("list-file-trouble").hidden = false;
  else take(content);
});
