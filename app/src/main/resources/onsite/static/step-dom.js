// Builds the debugger's elements. A string always becomes text, so a recording can't add markup.

/** @typedef {Node | string | false | undefined} Child */
/** @typedef {Record<string, string | number | undefined>} Attributes */

/**
 * @template {Element} E
 * @param {E} element
 * @param {Attributes} attributes
 * @param {Child[]} children
 */
function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) if (value !== undefined && value !== "") element.setAttribute(name, String(value));
  for (const child of children) if (child) element.append(child);
  return element;
}

/** @type {(tag: string, attributes: Attributes, ...children: Child[]) => HTMLElement} */
export const html = (tag, attributes, ...children) => fill(document.createElement(tag), attributes, children);

/** @type {(tag: string, attributes: Attributes, ...children: Child[]) => SVGElement} */
export const svg = (tag, attributes, ...children) => fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

/** The names whose value is true, for a `class` attribute. @type {(flags: Record<string, unknown>) => string} */
export const classes = (flags) => Object.keys(flags).filter((name) => flags[name]).join(" ");

/** An element that the page's template has. @type {(id: string) => HTMLElement} */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Gives an element the children of another, and keeps those that it can. Most of a step is like the one before, and the
 * browser only lays out what changed. A fold is always replaced, because it has a listener.
 * @param {Element} shown
 * @param {Element} wanted
 */
export function patchChildren(shown, wanted) {
  const olds = [...shown.childNodes];
  const news = [...wanted.childNodes];
  for (const old of olds.slice(news.length)) old.remove();
  news.forEach((node, i) => {
    const old = olds[i];
    if (!old) shown.append(node);
    else if (old instanceof Element && node instanceof Element && old.tagName === node.tagName && old.tagName !== "DETAILS") {
      for (const name of old.getAttributeNames()) if (!node.hasAttribute(name)) old.removeAttribute(name);
      for (const name of node.getAttributeNames()) if (old.getAttribute(name) !== node.getAttribute(name)) old.setAttribute(name, node.getAttribute(name) ?? "");
      if (!old.isEqualNode(node) || node.querySelector("details")) patchChildren(old, node);
    } else if (node instanceof Element || !old.isEqualNode(node)) old.replaceWith(node);
  });
}
