// Previews and imports a LeetCode history. The server keeps no copy, so confirming sends it again.
import { fetchPage, takeParts } from "./page.js";

const ADDRESS = "/import/leetcode";
const FILE_BYTES_MAX = 256 * 1024;

const form = /** @type {HTMLFormElement} */ (document.getElementById("history"));
const folder = /** @type {HTMLInputElement} */ (document.getElementById("folder"));
const trouble = /** @type {HTMLElement} */ (document.getElementById("trouble"));

/** The solutions in the chosen folder by path, and the first line of each statement. */
async function files() {
  const wanted = new RegExp(`^(?:${folder.dataset.files})$`);
  const ignored = new RegExp(`^(?:${folder.dataset.ignored})$`);
  /** @type {Record<string, string>} */
  const texts = {};
  for (const file of Array.from(folder.files ?? [])) {
    const path = file.webkitRelativePath;
    if (!wanted.test(path) || file.size > FILE_BYTES_MAX || path.split("/").slice(1).some((name) => ignored.test(name))) continue;
    texts[path] = await (path.endsWith(".md") ? file.slice(0, 500) : file).text();
  }
  return texts;
}

/** Refreshes the progress while Onsite is judging. */
async function follow() {
  if (document.getElementById("judging")) {
    const page = await fetchPage(ADDRESS).catch(() => "");
    if (document.getElementById("judging")) takeParts(page, ["outcome"]);
  }
  setTimeout(follow, 1000);
}

// There's one source at a time, and a preview only holds for what it was made from.
form.addEventListener("input", ({ target }) => {
  if (!document.getElementById("judging")) document.getElementById("outcome")?.replaceChildren();
  const sources = /** @type {HTMLInputElement[]} */ (Array.from(form.querySelectorAll("#folder, #path, #list")));
  if (sources.some((source) => source === target)) {
    for (const source of sources) if (source !== target) source.value = "";
  }
});

form.addEventListener("submit", async (event) => {
  event.preventDefault();
  const button = /** @type {HTMLButtonElement} */ (event.submitter);
  trouble.hidden = true;
  button.disabled = true;
  try {
    const response = await fetch(ADDRESS, {
      method: "POST",
      headers: { Accept: "text/html", "Content-Type": "application/json" },
      body: JSON.stringify({ ...Object.fromEntries(new FormData(form)), files: await files(), confirmed: button.name === "confirmed" }),
    });
    const page = await response.text();
    if (response.ok || response.status === 422) {
      takeParts(page, ["outcome"]);
      document.getElementById("outcome")?.focus();
    } else {
      const reason = new DOMParser().parseFromString(page, "text/html").querySelector("main .lead")?.textContent;
      trouble.textContent = reason ?? `Onsite returned status ${response.status}. Reload the page and try again.`;
      trouble.hidden = false;
    }
  } catch {
    trouble.textContent = "Onsite couldn’t import this. If you changed the folder, choose it again.";
    trouble.hidden = false;
  } finally {
    button.disabled = false;
  }
});

follow();
