// Connects the parts of a system design: by dragging, or with C on one part and Enter on another. board.jte has the form.
import { isTyping, say } from "./page.js";

/** Pixels that a pointer may move during a click. */
const SLACK = 6;
/** @type {(element: EventTarget | null) => SVGElement | null} */
const partAt = (element) => (element instanceof Element ? element.closest("#canvas [data-component]") : null);

/** @type {SVGElement | null} */
let source = null;
/** @type {{part: SVGElement, x: number, y: number, line: Element | null} | null} */
let drag = null;
let draggedAt = -Infinity;

/** @param {SVGElement | null} part */
function begin(part) {
  source?.classList.remove("source");
  source = part;
  source?.classList.add("source");
}

/** @param {SVGElement | null} target */
function connect(target) {
  const form = document.getElementById("connecting");
  if (form instanceof HTMLFormElement && source && target && target !== source) {
    form.at.value = source.dataset.component;
    form.to.value = target.dataset.component;
    form.requestSubmit();
  }
  begin(null);
}

function endDrag() {
  drag?.line?.remove();
  drag = null;
}

// A finger scrolls the drawing instead, and uses the buttons below it.
document.addEventListener("pointerdown", (event) => {
  const part = partAt(event.target);
  if (part && event.button === 0 && event.pointerType !== "touch") drag = { part, x: event.clientX, y: event.clientY, line: null };
});
document.addEventListener("dragstart", (event) => drag && event.preventDefault());

document.addEventListener("pointermove", (event) => {
  if (!drag || (!drag.line && Math.hypot(event.clientX - drag.x, event.clientY - drag.y) < SLACK)) return;
  const picture = drag.part.ownerSVGElement;
  if (!picture?.isConnected) return;
  if (!drag.line) {
    drag.line = picture.appendChild(document.createElementNS(picture.namespaceURI, "path"));
    drag.line.classList.add("dragged");
    begin(drag.part);
  }
  /** @type {(x: number, y: number) => DOMPoint} */
  const inside = (x, y) => new DOMPoint(x, y).matrixTransform(picture.getScreenCTM()?.inverse());
  const [from, to] = [inside(drag.x, drag.y), inside(event.clientX, event.clientY)];
  drag.line.setAttribute("d", `M${from.x} ${from.y}L${to.x} ${to.y}`);
});

document.addEventListener("pointerup", (event) => {
  const target = partAt(document.elementFromPoint(event.clientX, event.clientY));
  if (drag?.line) {
    if (target !== drag.part) draggedAt = event.timeStamp;
    connect(target);
  }
  endDrag();
});
document.addEventListener("pointercancel", () => {
  endDrag();
  begin(null);
});

// Enter on a link is a click, too.
document.addEventListener("click", (event) => {
  const target = partAt(event.target);
  if (!target || (!source && event.timeStamp !== draggedAt)) return;
  event.preventDefault();
  connect(target);
});

document.addEventListener("keydown", (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey || isTyping(event.target)) return;
  const part = partAt(event.target) ?? partAt(document.querySelector("#canvas .selected"));
  if (event.key === "Escape") {
    endDrag();
    begin(null);
  } else if (event.key.toLowerCase() === "c" && part) {
    begin(part);
    part.focus();
    say("Move to the part that it calls with the arrow keys, and press Enter.");
  }
});
document.addEventListener("onsite:parts", () => source && !source.isConnected && begin(null));
