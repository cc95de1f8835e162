// Reads source code without a parser, because code that is being typed rarely parses.
const PYTHON_TEXTS = /#.*|("""|''')(?:\\[^]|[^\\])*?(?:\1|$)|(["'])(?:\\.|(?!\2)[^\\\n])*\2?/g;
const C_TEXTS = /\/\/.*|\/\*[^]*?(?:\*\/|$)|("""|`)[^]*?(?:\1|$)|(["'])(?:\\.|(?!\2)[^\\\n])*\2?/g;

/** @type {(inside: string) => string} */
const typeArguments = (inside) => `<(?:[^<>;(){}=]${inside && `|${inside}`})*>`;

/** The pattern of a type in Java, C++ or TypeScript, such as `Map<String, List<int[]>>`. */
export const TYPE = String.raw`\b\w+(?:(?:\.|::)\w+)*(?:${typeArguments(typeArguments(typeArguments("")))})?(?:\[\])*`;

/** Words that can come before a name without being its type. */
export const NO_TYPE = /^(return|new|else|case|throw|yield|delete|assert|instanceof|extends|implements|import|package|and|or|not)$/;

/**
 * Matches comments and strings, including one that isn't finished yet. The syntax tree doesn't know those.
 * @param {string | undefined} language
 */
export const textsOf = (language) => (language === "python" ? PYTHON_TEXTS : C_TEXTS);

/**
 * Replaces comments with spaces, and strings with quotes. Everything keeps its position.
 * @param {string} source
 * @param {string} language
 */
export const blanked = (source, language) => source.replace(textsOf(language), (text) => text.replace(/[^\n]/g, /^[#/]/.test(text) ? " " : '"'));

/**
 * @param {string} source
 * @param {string | undefined} language
 * @returns {boolean} whether it ends inside a comment or a string
 */
export const endsInText = (source, language) => !`${source}\0`.replace(textsOf(language), "").endsWith("\0");

/**
 * Splits at the commas that aren't inside brackets.
 * @param {string} text
 * @returns {string[]}
 */
export function splitList(text) {
  const parts = [""];
  let depth = 0;
  for (const character of text) {
    depth += Number("<([{".includes(character)) - Number(">)]}".includes(character));
    if (character === "," && depth === 0) parts.push("");
    else parts[parts.length - 1] += character;
  }
  return parts.map((part) => part.trim());
}

/**
 * @param {string} source
 * @returns {string | undefined} how its first block is indented
 */
export const firstIndent = (source) => /^([ \t]*)(?![\s#/*]).*[{:] *\n+\1(\t| {2,8})\S/m.exec(source)?.[2];

/**
 * Indents with another unit. Strings of several lines stay as they are, and so does Python whose lines aren't all
 * indented by whole units, because its meaning could change.
 * @param {string} source
 * @param {string} language
 * @param {string} unit
 * @returns {string}
 */
export function reindented(source, language, unit) {
  const old = firstIndent(source);
  if (!old || old === unit) return source;
  const code = blanked(source, language).split("\n");
  const levels = new RegExp(`^(?:${old})*`);
  if (language === "python" && code.some((line) => /^\s+\S/.test(line.replace(levels, "")))) return source;
  return source
    .split("\n")
    .map((line, index) => (code[index].startsWith('"') ? line : line.replace(levels, (all) => unit.repeat(all.length / old.length))))
    .join("\n");
}
