// Puts a chosen file into the text area, in whatever encoding a spreadsheet saved it, and keeps the preview up to date.
import { takeParts } from "./page.js";
import { decode, forgetFile, isOfficeFile, readFile } from "./shared/file-text.js";

const byId = (id) => document.getElementById(id);
const form = byId("importing");
const file = byId("file");
let latest = 0;

function complain(sentence) {
  byId("trouble").textContent = sentence;
  byId("trouble").hidden = sentence === "";
}

function fits(blob) {
  const small = blob.size <= Number(file.dataset.bytesMax);
  complain(small ? "" : file.dataset.tooLarge);
  return small;
}

async function refresh() {
  const mine = ++latest;
  const body = new URLSearchParams(new FormData(form));
  try {
    const response = await fetch("/applications/import", { method: "POST", headers: { Accept: "text/html" }, body });
    const html = await response.text();
    if (mine !== latest) return;
    const focused = document.activeElement.id;
    takeParts(html, ["preview"]);
    byId(focused)?.focus();
  } catch {
    complain("Onsite couldn’t update the preview. Choose Preview to try again.");
  }
}

function take(table) {
  byId("table").value = table;
  byId("preview").replaceChildren(); // its choices were about another table
}

file.closest(".field").hidden = false;
file.addEventListener("change", async () => {
  const [chosen] = file.files;
  if (!chosen) return;
  forgetFile(byId("file-status"));
  complain("");
  if (await isOfficeFile(chosen)) await readFile(chosen, byId("file-status"), take);
  else if (fits(chosen)) take(decode(new Uint8Array(await chosen.arrayBuffer())));
});
form.addEventListener("change", (event) => {
  if (event.target.matches("select")) refresh();
});
form.addEventListener("submit", (event) => {
  if (!fits(new Blob([byId("table").value]))) event.preventDefault();
});
