// The editor's settings, which this browser remembers. settings.jte has their dialog.
import { keep, kept } from "../page.js";
import { reindented } from "./source-text.js";

const KEY = "onsite.editor.";
/** @type {Record<string, string>} */
const UNITS = { 2: "  ", 4: "    ", tab: "\t" };
/** @type {Record<string, string>} */
const USUAL_UNITS = { go: "\t", text: "  " };
const FONT_SIZE = 12;
/** In pixels, unless the browser enlarges all text. The editor then grows with it. */
const ROOT_FONT_SIZE = 15;

/** @type {Record<string, string | null>} What was chosen on this page, in case the browser can't store it. */
const chosen = {};
/** @type {(name: string) => string} */
const read = (name) => chosen[name] ?? kept(KEY + name) ?? "";

/** A build without npm, or without a connection, lacks these modules. */
const hasVim = Boolean(document.querySelector("script[type=importmap]")?.textContent?.includes("@replit/codemirror-vim"));

export const preferences = () => ({
  indent: Object.hasOwn(UNITS, read("indent")) ? read("indent") : "",
  size: /^[12]\d$/.test(read("size")) ? Number(read("size")) : FONT_SIZE,
  suggestions: read("suggestions") !== "false",
  errors: read("errors") !== "false",
  vim: hasVim && read("vim") === "true",
});

/** @type {(language: string) => string} */
export const unitOf = (language) => (language !== "text" && UNITS[preferences().indent]) || (USUAL_UNITS[language] ?? "    ");

const changes = new EventTarget();

/** @type {(name: string, listener: () => void) => void} */
export const onPreference = (name, listener) => changes.addEventListener(name, listener);

/**
 * Makes each language's starting code follow the setting for indentation.
 * @param {Record<string, {starter: string}>} languages
 */
export function indentStarters(languages) {
  for (const [id, language] of Object.entries(languages)) {
    const { starter } = language;
    Object.defineProperty(language, "starter", { get: () => (preferences().indent ? reindented(starter, id, unitOf(id)) : starter) });
  }
}

const showSize = () => document.documentElement.style.setProperty("--editor-size", `${preferences().size / ROOT_FONT_SIZE}rem`);
onPreference("size", showSize);
showSize();

const dialog = /** @type {HTMLDialogElement | null} */ (document.getElementById("editor-settings"));
document.getElementById("show-editor-settings")?.addEventListener("click", () => {
  for (const [name, value] of Object.entries(preferences())) {
    const field = dialog?.querySelector(`[data-preference=${name}]`);
    if (field) Object.assign(field, typeof value === "boolean" ? { checked: value } : { value });
  }
  dialog?.querySelector("[data-preference=vim]")?.toggleAttribute("disabled", !hasVim);
  dialog?.querySelector("#vim-missing")?.toggleAttribute("hidden", hasVim);
  dialog?.showModal();
});
dialog?.addEventListener("change", (event) => {
  const field = /** @type {HTMLInputElement} */ (event.target);
  const name = field.dataset.preference ?? "";
  chosen[name] = field.type === "checkbox" ? String(field.checked) : field.value;
  keep(KEY + name, chosen[name]);
  changes.dispatchEvent(new Event(name));
});
