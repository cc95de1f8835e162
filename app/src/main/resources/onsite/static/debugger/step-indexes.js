// Guesses from the source which variables are indexes into which arrays. A wrong guess only misplaces a label.
import { blanked, splitList } from "../editor/source-text.js";

/** @typedef {{names: Set<string>, cells: {row: string, column: string, line: number}[]}} Indexes of one array */

const INSIDE = String.raw`([^\[\]()\n]{1,60})`;
const ACCESS = String.raw`(?:\[${INSIDE}\]|\.(?:charAt|charCodeAt|codePointAt|at|get|set|substring|slice)\(${INSIDE}\))`;
const ACCESSES = new RegExp(String.raw`\b(\w+)(?=${ACCESS}${ACCESS}?)`, "g");
const LOOPS = /\bfor\s+(\w+)\s*,\s*\w+\s*(?:in\s+enumerate\(|:=\s*range\s+)(?:\w+\.)*(\w+)/g;
const MIDPOINTS = /\b(\w+)\s*:?=([^=;\n]{1,80})(?:\/\s*2|>>\s*1)\b/g;
const CALLS = /\b(\w+)\(([^()]{1,200})\)/g;

/** Returns `i` for `i` or `i++`, and `i-1` for `i - 1`. @type {(expression: string) => string | undefined} */
const variableIn = (expression) => /^(?:\+\+|--)?(?:this\.|self\.)?([A-Za-z_]\w*(?:[-+]\d+)?)(?:\+\+|--)?$/.exec(expression.replaceAll(" ", ""))?.[1];
/** @type {(text: string) => string[]} */
const wordsIn = (text) => text.match(/[A-Za-z_]\w*/g) ?? [];

/**
 * @param {string} source
 * @param {string} language
 * @returns {Map<string, Indexes>} by the name of each array or string that the source indexes
 */
export function guessIndexes(source, language) {
  const code = blanked(source, language);
  /** @type {Map<string, Indexes>} */
  const arrays = new Map();
  /** @param {string} array */
  function of(array) {
    const indexes = arrays.get(array) ?? { names: new Set(), cells: [] };
    arrays.set(array, indexes);
    return indexes;
  }

  code.split("\n").forEach((text, i) => {
    for (const [, array, bracket, call, ...second] of text.matchAll(ACCESSES)) {
      const first = bracket ?? call;
      const parts = text.includes(`${array}.set(`) ? first.split(",", 1) : first.split(/[:,]/);
      const names = parts.flatMap((part) => variableIn(part) ?? []);
      const indexes = of(array);
      for (const name of names) indexes.names.add(name);
      const column = second[0] ?? second[1];
      if (column) indexes.cells.push({ row: variableIn(first) ?? "", column: variableIn(column) ?? "", line: i + 1 });
    }
  });
  for (const [, name, array] of code.matchAll(LOOPS)) of(array).names.add(name);

  // The bounds of a binary search
  for (const [, middle, sum] of code.matchAll(MIDPOINTS)) {
    const bounds = wordsIn(sum.replace(/\w*\.\w+|\w+\(/g, ""));
    for (const { names } of arrays.values()) if (names.has(middle) && new Set(bounds).size === 2) for (const name of bounds) names.add(name);
  }

  // If `swap(nums, a, b)` indexes with a, then so does `swap(nums, i, low)` with i. Lists align at their end, past `self`.
  const calls = [...code.matchAll(CALLS)].slice(0, 300).map(([, name, list]) => ({ name, parts: splitList(list).reverse() }));
  for (const { name, parts } of calls) {
    const words = parts.map(wordsIn);
    words.forEach((inArray, arrayAt) => {
      const names = inArray.flatMap((word) => [...(arrays.get(word)?.names ?? [])]);
      for (const other of names.length ? calls.filter((call) => call.name === name) : []) {
        const array = variableIn(other.parts[arrayAt] ?? "");
        words.forEach((inIndex, indexAt) => {
          const index = inIndex.some((word) => names.includes(word)) && variableIn(other.parts[indexAt] ?? "");
          if (array && index) of(array).names.add(index);
        });
      }
    });
  }

  // Beside `dp[i]`, a label for `dp[i - 1]` would only be clutter.
  for (const indexes of arrays.values()) {
    for (const name of indexes.names) if (/[-+]/.test(name) && indexes.names.has(wordsIn(name)[0])) indexes.names.delete(name);
    const plain = indexes.cells.filter(({ row, column }) => /^\w+ \w+$/.test(`${row} ${column}`));
    if (plain.length) indexes.cells = plain;
  }
  return arrays;
}
