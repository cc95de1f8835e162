// Updates the debugger's elements in place, from one step to the next.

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
