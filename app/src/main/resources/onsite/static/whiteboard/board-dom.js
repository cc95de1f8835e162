// Updates the whiteboard's elements in place, to match what the server drew.

/**
 * @param {unknown} node
 * @returns {node is HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement}
 */
export function isField(node) {
  return node instanceof HTMLInputElement || node instanceof HTMLTextAreaElement || node instanceof HTMLSelectElement;
}

/** @param {Node} node */
function keyOf(node) {
  const id = node instanceof Element ? (node.getAttribute("data-id") ?? node.getAttribute("data-key")) : "";
  return `${node.nodeName} ${id}`;
}

/**
 * Makes a node's children equal to another's. It keeps the elements that both have, and with them the focus,
 * the caret, and a click that has begun.
 * @param {Node} parent
 * @param {Node} model gives up some of its children
 * @param {Set<Node>} untouched
 */
export function morph(parent, model, untouched = new Set()) {
  const spare = [...parent.childNodes];
  const children = [...model.childNodes].map((wanted) => {
    const at = spare.findIndex((each) => keyOf(each) === keyOf(wanted));
    if (at < 0) return wanted;
    const [kept] = spare.splice(at, 1);
    if (!untouched.has(kept)) update(kept, wanted, untouched);
    return kept;
  });
  for (const each of spare) each.remove();
  children.forEach((child, i) => {
    // Moving an element takes its focus away, so those in front of it make way.
    while (child.contains(document.activeElement) && parent.childNodes[i] !== child) parent.childNodes[i].remove();
    if (parent.childNodes[i] !== child) parent.insertBefore(child, parent.childNodes[i] ?? null);
  });
}

/**
 * @param {Node} node
 * @param {Node} model
 * @param {Set<Node>} untouched
 */
function update(node, model, untouched) {
  if (!(node instanceof Element && model instanceof Element)) {
    if (node.nodeValue !== model.nodeValue) node.nodeValue = model.nodeValue;
    return;
  }
  const wantedValue = isField(model) ? model.value : "";
  for (const name of node.getAttributeNames()) if (!model.hasAttribute(name)) node.removeAttribute(name);
  for (const { name, value } of model.attributes) if (node.getAttribute(name) !== value) node.setAttribute(name, value);
  morph(node, model, untouched);
  if (isField(node) && node.value !== wantedValue) node.value = wantedValue;
  if (node instanceof HTMLInputElement) node.checked = node.defaultChecked;
}
