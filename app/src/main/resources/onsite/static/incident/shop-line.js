// Keeps a place in the line for a shop while this page is open, and goes to the shop when it starts.
import { byId, parsePage } from "../shared/dom.js";

const POLL_MILLIS = 3000;
const position = byId("position");
let timer = setTimeout(poll);

async function poll() {
  try {
    const response = await fetch(location.pathname + location.search, { method: "POST", headers: { Accept: "text/html" }, body: new URLSearchParams({ line: "stay" }) });
    if (response.redirected) {
      location.replace(response.url);
      return;
    }
    const latest = parsePage(await response.text()).getElementById("position");
    if (latest && latest.textContent !== position.textContent) position.replaceChildren(...latest.childNodes);
  } catch {
    // The place outlasts a short outage, and the next poll renews it.
  }
  timer = setTimeout(poll, POLL_MILLIS);
}

position.closest("section")?.addEventListener("submit", () => clearTimeout(timer));
addEventListener("pagehide", () => fetch(location.pathname + location.search, { method: "POST", body: new URLSearchParams({ line: "away" }), keepalive: true }).catch(() => {}));
