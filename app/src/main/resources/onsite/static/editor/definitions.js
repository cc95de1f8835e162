// Finds where the files of a program define their names.
import { makeInference } from "./inference.js";
import { NO_TYPE, TYPE, blanked } from "./source-text.js";

/** @typedef {"type" | "function" | "variable"} Kind */
/** @typedef {{file: string, name: string, kind: Kind, at: number, line: number, column: number, nested: boolean}} Definition */

/** @type {Record<string, [Kind, string][]>} The first pattern that matches a name decides its kind. */
const PATTERNS = {
  java: [
    ["type", String.raw`\b(?:class|interface|enum|record) +(?<name>\w+)`],
    ["function", String.raw`(?<type>${TYPE}) +(?<name>\w+)(?=\()`],
    ["variable", String.raw`(?<type>${TYPE})(?:\.\.\.)? +(?<name>\w+)(?= *[;=,):])`],
    ["variable", String.raw`(?<=(?:\benum \w+ \{|^)\s*(?:[A-Z_\d]+, *)*)(?<name>[A-Z][A-Z_\d]+)(?=[,;(]| *\}|$)`],
  ],
  python: [
    ["type", String.raw`\bclass +(?<name>\w+)`],
    ["function", String.raw`\bdef +(?<name>\w+)`],
    ["variable", String.raw`(?<=^\s*(?:\w+(?:,| =) *)*(?:self\.)?)\b(?!else|try|finally|except)(?<name>\w+)(?=(?:, *\w+)* *=(?!=)|: *\w)`],
    ["variable", String.raw`\b(?<name>\w+)(?= *[,:=)])(?<=\bdef +\w+\((?:[^()]*,)?[\s*]*\w+)`],
    ["variable", String.raw`\b(?<name>\w+)(?=(?:, *\w+)* in )(?<=\bfor (?:\w+, *)*\w+)`],
  ],
  go: [
    ["type", String.raw`\btype +(?<name>\w+)`],
    ["function", String.raw`^func +(?:\([^)]*\) *)?(?<name>\w+)`],
    ["variable", String.raw`\b(?:var|const) +(?<name>\w+)`],
    ["variable", String.raw`\b(?<name>\w+)(?=(?:, *\w+)* *:=)`],
    ["variable", String.raw`(?<=^\t|^func .*[(,] *)(?!(?:return|if|for|switch|case|go|defer|var)\b)(?<name>\w+)(?=(?:, *\w+)* +[\w*[]| += iota)`],
  ],
};

/**
 * @param {string} file
 * @param {string} source
 * @param {string} language
 * @returns {Definition[]} in the order of the text
 */
export function definitionsIn(file, source, language) {
  if (/\.(txt|md)$/.test(file)) return [];
  const code = blanked(source, language);
  /** @type {Map<number, Definition>} */
  const found = new Map();
  for (const [kind, pattern] of PATTERNS[language] ?? []) {
    for (const match of code.matchAll(new RegExp(pattern, "gm"))) {
      const { name = "", type = "" } = match.groups ?? {};
      const at = match.index + match[0].length - name.length;
      if (found.has(at) || NO_TYPE.test(type)) continue;
      const start = code.lastIndexOf("\n", at) + 1;
      const nested = /^(\s|func \()/.test(code.slice(start, at));
      found.set(at, { file, name, kind, at, line: code.slice(0, at).split("\n").length, column: at - start + 1, nested });
    }
  }
  return [...found.values()].sort((one, other) => one.at - other.at);
}

/**
 * Finds the most likely definition of the name at a position. From a definition, it finds the next one of that name,
 * such as another class's version of a method.
 * @param {Record<string, string>} files
 * @param {string} file
 * @param {number} position
 * @param {string} language
 * @returns {{name: string, definition?: Definition}} the name is empty if there's none at the position
 */
export function findDefinition(files, file, position, language) {
  const source = files[file];
  const start = position - (/\w*$/.exec(source.slice(Math.max(0, position - 200), position))?.[0].length ?? 0);
  const [, name = "", call] = /^(\w*)(\()?/.exec(source.slice(start)) ?? [];
  const all = Object.keys(files).sort().flatMap((each) => definitionsIn(each, files[each], language));
  const named = all.filter((each) => each.name === name);
  const here = named.find((each) => each.file === file && each.at === start);
  if (here) {
    const others = named.filter((each) => each === here || (each.kind === here.kind && here.kind !== "variable"));
    return { name, definition: others[(others.indexOf(here) + 1) % others.length] };
  }
  const isMember = source[start - 1] === ".";
  const receiver = isMember ? makeInference(language, {}).typeAt(source.slice(0, start - 1), source.slice(start)) : undefined;
  const owner = receiver?.name.split(".").at(-1);
  const isLibrary = receiver && !receiver.isStatic && !all.some((each) => each.kind === "type" && each.name === owner);
  if (isLibrary) return { name };
  const isOwn = !isMember || /\b(self|this)\.$/.test(source.slice(Math.max(0, start - 6), start));
  /** @type {(one: Definition) => Definition | undefined} */
  const classOf = (one) => all.findLast((each) => each.file === one.file && each.kind === "type" && each.at < one.at);
  const functionStart = all.findLast((each) => each.file === file && each.kind === "function" && each.at < start)?.at ?? 0;
  /** @type {(each: Definition) => boolean[]} the most important first */
  const merits = (each) => [
    !call || each.kind !== "variable",
    !isMember && each.file === file && each.at > functionStart && each.at < start,
    each.kind === "type",
    Boolean(owner) && (classOf(each)?.name === owner || each.file.startsWith(`${owner}.`)),
    isOwn && each.file === file,
    !isMember || each.kind !== "variable" || language !== "python" || files[each.file].slice(0, each.at).endsWith("self."),
  ];
  /** @type {(each: Definition) => number} */
  const score = (each) => merits(each).reduce((sum, has) => 2 * sum + Number(has), 0);
  return { name, definition: named.sort((one, other) => score(other) - score(one))[0] };
}
