// Keeps a place in the line for a shop while this page is open, and goes to the shop when it starts.
const POLL_MILLIS = 3000;
const position = /** @type {HTMLElement} */ (document.getElementById("position"));
let timer = setTimeout(poll);

async function poll() {
  try {
    const response = await fetch(location.pathname, { method: "POST", headers: { Accept: "text/html" }, body: new URLSearchParams({ line: "stay" }) });
    if (response.redirected) {
      location.replace(response.url);
      return;
    }
    const latest = new DOMParser().parseFromString(await response.text(), "text/html").getElementById("position");
    if (latest && latest.textContent !== position.textContent) position.replaceChildren(...latest.childNodes);
  } catch {
    // The place outlasts a short outage, and the next poll renews it.
  }
  timer = setTimeout(poll, POLL_MILLIS);
}

position.closest("section")?.addEventListener("submit", () => clearTimeout(timer));
addEventListener("pagehide", () => navigator.sendBeacon(location.pathname, new URLSearchParams({ line: "away" })));
