// Previews and confirms an import. The server keeps no copy of the input, so each step sends it again.
import { fetchPage, takeParts } from "./page.js";

const byId = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (document.getElementById(id));
const sources = ["file", "folder", "path", "list"].map(byId).filter(Boolean);

/** @type {Map<string, string>} */
const answers = new Map();
/** Counts changes and requests, so that an outdated preview is never shown. */
let turn = 0;

class Refusal extends Error {}

/** @param {string} sentence */
function complain(sentence) {
  byId("trouble").textContent = sentence;
  byId("trouble").hidden = false;
}

/** The solutions in the chosen folder by path, and the start of each statement. */
async function folderContents() {
  const { files, dataset } = byId("folder");
  const wanted = new RegExp(`^(?:${dataset.files})$`);
  const ignored = new RegExp(`^(?:${dataset.ignored})$`);
  /** @type {{ files: Record<string, string>, encoded: Record<string, string>, tooLarge: string[] }} */
  const contents = { files: {}, encoded: {}, tooLarge: [] };
  for (const file of Array.from(files ?? [])) {
    const path = file.webkitRelativePath;
    if (path.split("/").slice(1).some((name) => ignored.test(name))) continue;
    if (!wanted.test(path)) {
      contents.files[path] = ""; // so that the preview can say why it's skipped
      continue;
    }
    const part = path.endsWith(".md") ? file.slice(0, 500) : file;
    if (part.size > Number(dataset.fileBytesMax)) {
      contents.tooLarge.push(path);
      continue;
    }
    const bytes = new Uint8Array(await part.arrayBuffer());
    const text = new TextDecoder().decode(bytes);
    if (bytes.includes(0) || text.includes("\uFFFD")) contents.encoded[path] = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
    else contents.files[path] = text;
  }
  return contents;
}

/** @param {object} options */
async function folderRequest(options) {
  const { files, dataset } = byId("folder");
  const name = files?.[0]?.webkitRelativePath.split("/")[0];
  const body = new Blob([JSON.stringify({ ...options, name, path: byId("path")?.value, ...(await folderContents()) })], { type: "application/json" });
  if (body.size > Number(dataset.bytesMax)) throw new Refusal(dataset.tooLarge);
  return { address: "/import/leetcode", body };
}

/** @param {{ confirmed: boolean }} options */
function fileRequest(options) {
  const { files, dataset } = byId("file");
  const file = files?.[0] ?? new File([byId("list").value], "-");
  const isPackage = /\.(apkg|colpkg)$/i.test(file.name);
  if (file.size > Number(isPackage ? dataset.packageBytesMax : dataset.bytesMax)) throw new Refusal(isPackage ? dataset.packageTooLarge : dataset.tooLarge);
  const query = new URLSearchParams({ options: "1", name: file.name });
  document.querySelectorAll("[name=replace]:checked").forEach((box) => query.append("replace", box.getAttribute("value") ?? ""));
  const parts = [JSON.stringify(options), "\n", file];
  return { address: `/import?${query}`, body: new Blob(parts, { type: "application/octet-stream" }) };
}

/** @param {boolean} confirmed */
async function post(confirmed) {
  if (!sources.some((source) => source.value.trim())) throw new Refusal("Choose a file or a folder, or paste a list.");
  const options = { confirmed, date: byId("date").value, answers: Object.fromEntries(answers) };
  const { address, body } = byId("folder").value || byId("path")?.value ? await folderRequest(options) : fileRequest(options);
  const response = await fetch(address, { method: "POST", headers: { Accept: "text/html" }, body });
  const page = await response.text();
  if (response.ok || response.status === 422) return page;
  const reason = new DOMParser().parseFromString(page, "text/html").querySelector("main .lead")?.textContent;
  throw new Refusal(reason ?? `Onsite returned status ${response.status}. Reload the page and try again.`);
}

/**
 * @param {boolean} confirmed
 * @param {string} focused the id of the element that gets the focus afterward
 */
async function send(confirmed, focused) {
  const mine = ++turn;
  const buttons = document.querySelectorAll("#importing button, #imported button");
  buttons.forEach((button) => button.setAttribute("disabled", ""));
  byId("trouble").hidden = true;
  try {
    const page = await post(confirmed);
    if (mine !== turn && !confirmed) return;
    const [left, top] = [byId("reading")?.scrollLeft ?? 0, byId("reading")?.scrollTop ?? 0];
    takeParts(page, ["imported", "verdicts", "earlier"]);
    byId("reading")?.scrollTo(left, top);
    byId(focused)?.closest("details")?.setAttribute("open", "");
    byId(focused)?.focus({ preventScroll: focused !== "imported" });
  } catch (error) {
    complain(error instanceof Refusal ? error.message : "Onsite couldn’t import this. If you changed a file, choose it again.");
  } finally {
    buttons.forEach((button) => button.removeAttribute("disabled"));
  }
}

/** Refreshes the progress while Onsite is judging. */
async function follow() {
  if (byId("judging")) takeParts(await fetchPage("/import").catch(() => ""), ["verdicts"]);
  setTimeout(follow, 2000);
}

// There's one source at a time, and a preview only holds for what it was made from.
byId("importing").addEventListener("input", ({ target }) => {
  turn++;
  byId("imported").replaceChildren();
  if (!sources.some((source) => source === target)) return;
  answers.clear();
  for (const source of sources) if (source !== target) source.value = "";
});

document.addEventListener("change", ({ target }) => {
  const field = /** @type {HTMLInputElement} */ (target);
  if (!field.dataset.key || !field.closest("#imported")) return;
  if (field.dataset.key === "sheet") answers.clear(); // they were about another table
  if (field.type === "checkbox") answers.set(field.dataset.key, (field.checked ? field.dataset.on : field.dataset.off) ?? "");
  else answers.set(field.dataset.key, field.value.trim() || "skip");
  send(false, field.id);
});

// Enter ends a correction. It mustn't press the button that imports.
document.addEventListener("keydown", (event) => {
  const field = /** @type {HTMLElement} */ (event.target);
  if (event.key !== "Enter" || !field.matches("#reading input")) return;
  event.preventDefault();
  field.blur();
});

document.addEventListener("dragover", (event) => event.dataTransfer?.types.includes("Files") && event.preventDefault());
document.addEventListener("drop", (event) => {
  const files = event.dataTransfer?.files;
  if (!files?.length || event.target === byId("folder")) return;
  event.preventDefault();
  if (files.length > 1) {
    complain("Drop one file at a time.");
    return;
  }
  byId("file").files = files;
  byId("file").dispatchEvent(new Event("input", { bubbles: true }));
  send(false, "imported");
});

document.addEventListener("submit", (event) => {
  const form = /** @type {HTMLFormElement} */ (event.target);
  if (!form.matches("#importing, #imported") || event.submitter?.hasAttribute("formaction")) return;
  event.preventDefault();
  send(event.submitter?.getAttribute("name") === "confirmed", "imported");
});

if (byId("list").defaultValue) {
  answers.set("kind", "list").set("name", byId("list").dataset.name ?? "");
  send(false, "imported");
}
follow();
