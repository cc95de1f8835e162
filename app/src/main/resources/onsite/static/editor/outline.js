// The tree of a program: its files, their types, and their functions. search.jte has its place.
import { definitionsIn } from "./definitions.js";

/** @typedef {import("./definitions.js").Definition} Definition */

/**
 * @param {HTMLElement} tree
 * @param {{all: () => Record<string, string>, language: () => string}} files
 * @param {(place: {file: string, line: number, column: number}) => void} goTo
 * @returns {() => void} draws it again, for when the files have changed
 */
export function makeOutline(tree, files, goTo) {
  /** @type {Set<string>} */
  const unfolded = new Set();

  /** @type {(label: string, place: {file: string, line: number, column: number}) => HTMLLIElement} */
  function item(label, place) {
    const button = Object.assign(document.createElement("button"), { type: "button", className: "plain" });
    button.append(Object.assign(document.createElement("code"), { textContent: label }));
    button.addEventListener("click", () => goTo(place));
    const row = document.createElement("li");
    row.append(button);
    return row;
  }

  /** @type {(file: string) => HTMLUListElement} */
  function branches(file) {
    const list = Object.assign(document.createElement("ul"), { className: "found" });
    let members = list;
    for (const each of definitionsIn(file, files.all()[file], files.language()).filter(({ kind }) => kind !== "variable")) {
      const row = item(each.kind === "type" ? each.name : `${each.name}()`, each);
      (each.nested ? members : list).append(row);
      if (each.kind === "type" && !each.nested) members = row.appendChild(document.createElement("ul"));
    }
    if (!list.firstChild) list.append(item("Open this file", { file, line: 1, column: 1 }));
    return list;
  }

  /** @type {(file: string) => HTMLDetailsElement} */
  function fold(file) {
    const details = Object.assign(document.createElement("details"), { open: unfolded.has(file) });
    details.append(Object.assign(document.createElement("summary"), { textContent: file }));
    const fill = () => details.open && details.children.length === 1 && details.append(branches(file));
    details.addEventListener("toggle", () => (details.open ? unfolded.add(file) : unfolded.delete(file), fill()));
    fill();
    return details;
  }

  return () => tree.replaceChildren(...Object.keys(files.all()).sort().map(fold));
}
