// Puts a résumé's text into its field, where people can check it before they continue.
import { byId } from "./shared/dom.js";
import { readFile } from "./shared/file-text.js";

const chooser = /** @type {HTMLInputElement} */ (byId("resume-file"));
const field = /** @type {HTMLTextAreaElement} */ (byId("pasted-resume"));

chooser.closest(".field")?.removeAttribute("hidden");
chooser.addEventListener("change", async () => {
  const file = chooser.files?.[0];
  if (!file) return;
  await readFile(file, byId("file-status"), (text) => {
    field.value = text;
    field.rows = 16;
  });
});
