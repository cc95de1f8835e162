// Finds the names that a candidate is likely to say, so that speech recognition can spell them.
const NAMES_MAX = 20;
const COMMENTS_AND_STRINGS = /\/\*[^]*?(\*\/|$)|(\/\/|#).*|"[^"\n]*"|'[^'\n]*'/g;

/** A name that's assigned, declared or called. Keywords come before a space, and rarely before these. */
const IDENTIFIER = /\b[A-Za-z]\w{2,}(?=\s*(?::?=(?!=)|[,;:)])|[([.])/g;

/**
 * The boxes, and then the identifiers that the code uses most.
 * @param {string[]} boxes
 * @param {string} code
 */
export function ownNames(boxes, code) {
  /** @type {Map<string, number>} */
  const uses = new Map();
  for (const name of code.replace(COMMENTS_AND_STRINGS, " ").match(IDENTIFIER) ?? []) {
    const words = name.replace(/([a-z\d])([A-Z])/g, "$1 $2").replaceAll("_", " ").trim().toLowerCase();
    uses.set(words, (uses.get(words) ?? 0) + 1);
  }
  const identifiers = [...uses].sort((one, other) => other[1] - one[1]).map(([name]) => name);
  return [...new Set([...boxes, ...identifiers])].slice(0, NAMES_MAX);
}
