// What the pictures of linked lists and of trees share.
import { classes, html, svg } from "../shared/dom.js";
import { differ, fieldOf, shapeOf, shortened } from "./step-values.js";

/** @import {HeapObject} from "./step-replay.js" */
/** @import {Pointer, Scene} from "./step-scene.js" */

/** The width of a character in a picture, in pixels. */
export const CHARACTER = 8;

/**
 * The nodes of one shape, oldest first, with the way to follow their links.
 * @param {Scene} scene
 * @param {"chain" | "tree"} shape
 */
export function nodesOf(scene, shape) {
  const nodes = [...scene.reached.values()].map(({ object }) => object).filter((object) => shapeOf(scene.step, object) === shape);
  const byId = new Map(nodes.map((node) => [node.id, node]));
  return {
    nodes: nodes.sort((one, other) => Number(one.id) - Number(other.id)),
    /** @type {(node: HeapObject, link: string) => HeapObject | undefined} */
    follow: (node, link) => byId.get(fieldOf(node, link)?.ref ?? ""),
  };
}

/** @type {(scene: Scene, node: HeapObject, link: string) => boolean} */
export function isRelinked(scene, node, link) {
  const old = scene.earlier(node);
  return old !== undefined && differ(fieldOf(old, link), fieldOf(node, link));
}

/** @type {(scene: Scene, node: HeapObject) => string} */
export function nodeClass(scene, node) {
  const old = scene.earlier(node);
  const changed = old ? scene.label(old) !== scene.label(node) : scene.step.continued > 0;
  return classes({ node: true, changed, current: scene.pointersAt(node).some(({ outer }) => !outer) });
}

/** @type {(pointer: Pointer, place: Record<string, string | number>) => SVGElement} */
export const pointerText = ({ name, outer, changed }, place) => svg("text", { ...place, class: classes({ pointer: true, outer, changed }) }, shortened(name, 10));

/** A node for a screen reader. @type {(scene: Scene, node: HeapObject) => string} */
export function spokenNode(scene, node) {
  const names = scene.pointersAt(node).map(({ name }) => name);
  return `${scene.label(node)}${names.length ? ` (${names.join(", ")})` : ""}`;
}

/**
 * A line with an arrowhead at its last point. Its last part must be horizontal or vertical.
 * @type {(points: number[][], changed: boolean) => SVGElement}
 */
export function arrow(points, changed) {
  const [[fromX, fromY], [x, y]] = points.slice(-2);
  const [dx, dy] = [Math.sign(x - fromX), Math.sign(y - fromY)];
  const head = `M${x - 6 * dx - 4 * dy},${y - 6 * dy - 4 * dx}L${x},${y}L${x - 6 * dx + 4 * dy},${y - 6 * dy + 4 * dx}`;
  return svg("path", { class: classes({ link: true, changed }), d: `M${points.join("L")}${head}` });
}

/** @type {(caption: string, label: string, width: number, height: number, parts: SVGElement[]) => HTMLElement} */
export const nodeFigure = (caption, label, width, height, parts) =>
  html("figure", { "data-key": caption }, html("figcaption", {}, caption), html("div", { class: "viewport" }, svg("svg", { width, height, role: "img", "aria-label": label }, ...parts)));
