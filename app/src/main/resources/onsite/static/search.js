// Search across the files in the editor, and their tree while nothing is searched for. search.jte has its parts.
import { makeOutline } from "./editor/outline.js";

const FOUND_MAX = 200;
const byId = (id) => document.getElementById(id);

/**
 * @param open shows the code or a tab, by its name
 * @returns a function that searches again, for when the files have changed
 */
export function makeSearch({ files, open }) {
  const field = byId("search-files");
  const list = byId("search-found");
  function goTo(place) {
    open("editor");
    files.goTo(place);
  }
  const drawOutline = makeOutline(byId("outline"), files, goTo);

  function item({ file, line, text, at }, length) {
    const place = Object.assign(document.createElement("span"), { textContent: `${file}:${line}` });
    const code = document.createElement("code");
    const mark = Object.assign(document.createElement("mark"), { textContent: text.slice(at, at + length) });
    code.append(text.slice(0, at).trimStart(), mark, text.slice(at + length));
    const button = Object.assign(document.createElement("button"), { type: "button", className: "plain" });
    button.append(place, " ", code);
    button.addEventListener("click", () => goTo({ file, line, column: at + 1 }));
    const row = document.createElement("li");
    row.append(button);
    return row;
  }

  function search() {
    const wanted = field.value;
    const pattern = new RegExp(wanted.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"), "i");
    const found = Object.entries(wanted.trim() ? files.all() : {}).flatMap(([file, content]) =>
      content.split("\n").map((text, index) => ({ file, line: index + 1, text, at: text.search(pattern) })).filter(({ at }) => at >= 0),
    );
    const count = found.length > FOUND_MAX ? `The first ${FOUND_MAX} of ${found.length} lines` : found.length === 1 ? "1 line" : `${found.length} lines`;
    const words = !wanted.trim() ? "" : found.length ? count : "No matches";
    if (byId("search-count").textContent !== words) byId("search-count").textContent = words;
    list.replaceChildren(...found.slice(0, FOUND_MAX).map((each) => item(each, wanted.length)));
    byId("outline").hidden = Boolean(wanted.trim());
    drawOutline();
  }

  field.addEventListener("input", search);
  byId("search-files-form").addEventListener("submit", (event) => {
    event.preventDefault();
    list.querySelector("button")?.click();
  });
  document.addEventListener("keydown", (event) => {
    if (!(event.ctrlKey || event.metaKey) || !event.shiftKey || event.key.toLowerCase() !== "f") return;
    event.preventDefault();
    field.value = files.selected() || field.value;
    open("search");
    field.focus();
    field.select();
    search();
  });
  search();
  return search;
}
