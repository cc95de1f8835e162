// Saves a drawing as an SVG file that needs no style sheet. It has the colors of the current theme.
import { setAttributes, svg } from "../shared/dom.js";

const MARGIN = 24;
const PAINT = ["fill", "stroke", "stroke-width", "stroke-dasharray", "stroke-linejoin", "stroke-linecap"];
const FONT = ["font-family", "font-size", "font-weight", "text-anchor"];

/** @param {SVGSVGElement} picture as the server has drawn it */
function standalone(picture) {
  const copy = document.importNode(picture, true);
  for (const each of copy.querySelectorAll(".reach")) each.remove();
  for (const link of copy.querySelectorAll("a")) {
    const group = svg("g", { class: link.classList.value, transform: link.getAttribute("transform") ?? "translate(0)" }, ...link.children);
    group.classList.remove("selected");
    link.replaceWith(group);
  }
  document.body.append(copy); // only elements of the page have styles and sizes
  const { x, y, width, height } = copy.getBBox();
  const ground = getComputedStyle(document.documentElement).backgroundColor;
  for (const element of copy.querySelectorAll("path, text, .icon, .icon *")) {
    const style = getComputedStyle(element);
    for (const name of element.matches("text") ? ["fill", ...FONT] : PAINT) element.setAttribute(name, style.getPropertyValue(name));
  }
  for (const label of copy.querySelectorAll("text")) {
    const box = label.getBBox();
    if (label.matches(".label")) label.before(svg("rect", { x: box.x, y: box.y, width: box.width, height: box.height, fill: ground }));
  }
  copy.remove();
  const frame = { x: Math.floor(x - MARGIN), y: Math.floor(y - MARGIN), width: Math.ceil(width + 2 * MARGIN), height: Math.ceil(height + 2 * MARGIN) };
  setAttributes(copy, { viewBox: Object.values(frame).join(" "), width: frame.width, height: frame.height });
  copy.prepend(svg("title", {}, "System design"), svg("rect", { ...frame, fill: ground }));
  return new XMLSerializer().serializeToString(copy);
}

/** @param {SVGSVGElement} picture */
export function downloadSvg(picture) {
  const href = URL.createObjectURL(new Blob([standalone(picture)], { type: "image/svg+xml" }));
  Object.assign(document.createElement("a"), { href, download: "design.svg" }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
