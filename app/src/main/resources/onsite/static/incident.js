// The console of a drill. It fetches itself again every second, and replaces only what has changed, so that focus and typing survive.
import { fetchPage, say, tabs } from "./page.js";

const PAUSE = 1000;
const byId = (id) => document.getElementById(id);
const parse = (html) => new DOMParser().parseFromString(html, "text/html");
const room = byId("incident");
const address = room.dataset.address;
const served = new WeakMap(); // each part as the server last sent it
let newest = 0;

for (const part of document.querySelectorAll("[data-fresh]")) served.set(part, part.innerHTML);
if (byId("signal-tabs")) tabs(byId("signal-tabs"));
new ResizeObserver(showLatest).observe(byId("shift-log"));
fitAction();
setTimeout(poll, PAUSE);
if (byId("session")) {
  import("./live.js").then(({ tickClocks }) => tickClocks());
  import("./room/room.js").then(({ joinSession }) => joinSession());
}

function showLatest() {
  const log = byId("shift-log");
  if (log) log.scrollTop = log.scrollHeight;
}

async function poll() {
  try {
    await load(`${address}?poll`);
    byId("offline").hidden = true;
  } catch {
    byId("offline").hidden = false;
  }
  setTimeout(poll, PAUSE);
}

/** An answer that a later request has overtaken is dropped. */
async function load(url, init) {
  const turn = ++newest;
  const page = parse(await fetchPage(url, init));
  if (turn !== newest) return;
  if (page.getElementById("incident")?.dataset.layout !== room.dataset.layout) return location.replace(address);
  document.title = page.title;
  for (const part of document.querySelectorAll("[data-fresh]")) refresh(part, page.getElementById(part.id));
  for (const list of document.querySelectorAll("[data-rows]")) refreshRows(list, page.getElementById(list.id));
  refreshLog(page.getElementById("shift-log"));
  markPins();
  fitAction();
}

function refresh(part, fresh) {
  if (!fresh || served.get(part) === fresh.innerHTML) return;
  served.set(part, fresh.innerHTML);
  const focused = part.contains(document.activeElement) ? document.activeElement.id : null;
  part.replaceChildren(...fresh.childNodes);
  if (focused !== null) (byId(focused) ?? byId("verb") ?? byId("main")).focus({ preventScroll: true });
}

/** Rows keep their places, and what's open stays open. */
function refreshRows(list, fresh) {
  if (!fresh) return;
  const rows = new Map([...list.children].map((row) => [row.dataset.key, row]));
  for (const row of [...fresh.children]) {
    const here = rows.get(row.dataset.key);
    rows.delete(row.dataset.key);
    if (here) here.firstElementChild.replaceChildren(...row.firstElementChild.childNodes);
    else list.append(row);
  }
  for (const gone of rows.values()) gone.remove();
}

/** Only adds lines, so that a screen reader reads each of them once. */
function refreshLog(fresh) {
  const log = byId("shift-log");
  if (!log || !fresh || fresh.children.length === log.children.length) return;
  const lines = [...fresh.children];
  [...log.children].forEach((line, i) => (line.className = lines[i]?.className ?? ""));
  log.append(...lines.slice(log.children.length));
  showLatest();
}

function markPins() {
  const pinned = new Set([...document.querySelectorAll("#pins [data-key]")].map((pin) => pin.dataset.key));
  for (const button of document.querySelectorAll("[data-pin]")) {
    const isPinned = pinned.has(button.dataset.pin);
    button.setAttribute("aria-disabled", String(isPinned));
    const words = isPinned ? "Pinned" : "Pin as evidence";
    if (button.textContent !== words) button.textContent = words;
  }
}

function complain(place, error) {
  const line = document.createElement("p");
  line.className = "complaint";
  line.setAttribute("role", "alert");
  line.textContent = error.message;
  place.after(line);
  line.scrollIntoView({ block: "nearest" });
}

function forgetComplaints() {
  for (const line of document.querySelectorAll(".complaint[role=alert]")) line.remove();
}

async function show(target, url, init) {
  const opened = parse(await fetchPage(url, init)).getElementById("opened");
  target.replaceChildren(...opened.childNodes);
  markPins();
}

document.addEventListener("click", async (event) => {
  const button = event.target.closest("button");
  if (button?.dataset.opens) byId(button.dataset.opens).showModal();
  if (button?.matches("[data-closes]")) button.closest("dialog").close();
  if (!button?.matches(".signal")) return;
  const opening = button.getAttribute("aria-expanded") === "false";
  const target = button.nextElementSibling;
  button.setAttribute("aria-expanded", String(opening));
  target.hidden = !opening;
  if (!opening) return;
  target.textContent = "Looking…";
  await show(target, `${address}/open?${new URLSearchParams({ key: button.parentElement.dataset.key })}`).catch((error) => (target.textContent = error.message));
});

document.addEventListener("submit", async (event) => {
  const form = event.target;
  if (!form.matches("[data-stays], [data-into]")) return;
  event.preventDefault();
  if (event.submitter?.ariaDisabled === "true") return;
  const init = { method: "post", body: new URLSearchParams(new FormData(form, event.submitter)) };
  const request = `?${init.body}`;
  if (form.dataset.busy === request) return; // a double click
  forgetComplaints();
  if (form.dataset.busy) return complain(form, new Error("That wasn't sent, because the last one was still on its way. Try again."));
  form.dataset.busy = request;
  const url = form.getAttribute("action");
  try {
    if (form.dataset.into) {
      await show(byId(form.dataset.into), url, init);
      say(byId(form.dataset.into).querySelector("h2")?.textContent ?? "");
    } else {
      await load(url, init);
      const text = form.querySelector("[data-once]");
      if (text?.value === init.body.get(text?.name)) text.value = "";
      if (form.closest("dialog")) form.reset();
      form.closest("dialog")?.close();
      if (form.dataset.stays) byId(form.dataset.stays)?.focus();
    }
  } catch (error) {
    complain(form, error);
  } finally {
    delete form.dataset.busy;
  }
});

/** Shows only the objects that go with the chosen verb, and says what would happen. */
function fitAction() {
  const verb = byId("verb");
  if (!verb) return;
  for (const select of verb.form.querySelectorAll("select[data-verb]")) {
    select.disabled = select.dataset.verb !== verb.value;
    select.hidden = select.disabled || select.options[0].text === "";
  }
  const chosen = verb.form.querySelector("select[data-verb]:enabled").selectedOptions[0];
  byId("amount").hidden = byId("amount").disabled = !chosen.dataset.asks;
  byId("amount").placeholder = chosen.dataset.asks ?? "";
  if (byId("would").textContent !== chosen.dataset.would) byId("would").textContent = chosen.dataset.would;
}

/** "Nothing" excludes the other boxes, and an all-clear promises no further update. */
function fitUpdate(box) {
  if (!box.checked) return;
  const clear = box.value === "nothing";
  for (const other of box.form.elements.about) if ((other.value === "nothing") !== clear) other.checked = false;
  const next = byId("next-update");
  if (clear) next.value = "";
  else if (!next.value) next.value = next.querySelector("[selected]").value;
}

document.addEventListener("change", (event) => {
  if (event.target.matches("#telling [name=about]")) fitUpdate(event.target);
  if (event.target.matches(".act select")) fitAction();
});
