// Infers the type of an expression from the declarations before it, well enough to suggest its members.
import { NO_TYPE, TYPE, blanked, splitList } from "./source-text.js";

/** @typedef {{name: string, args: (Type | undefined)[], isStatic?: boolean}} Type An array's name is `[]`. */
/** @typedef {Record<string, {detail: string, returns: string}>} Members */
/** @typedef {Record<string, Members>} Table as `LibraryRoutes` serves it */

const DECLARATIONS_TRIED = 4;
const DEPTH_MAX = 5;
const CHARACTERS_READ = 20_000;

const ASSIGNED = String.raw`(?:^|[\s;(])(?<names>(?:[\w.]+, *)*(?:self\.|this\.)?NAME(?:, *[\w.]+)*) *:?=(?!=)(?=(?<value>.*))`;
const TYPE_FIRST = [
  String.raw`(?!auto\b|var\b)(?<type>${TYPE})(?:[*&]* +[*&]*|[*&]+)(?:\w+(?: *= *[\w.]+)?, *\*?)*NAME *[;=,):({]`,
  String.raw`\b(?:var|auto)[ *&]+NAME *(?:=(?=(?<value>.*))|:(?=(?<each>.*)))`,
];
const SCRIPT = [String.raw`[(,\s]NAME\??: *(?<type>${TYPE})`, String.raw`\bNAME of (?=(?<each>.*))`, ASSIGNED];

/** @type {Record<string, string[]>} Each finds a variable's `type`, its `value`, or the collection that it's `each` of. */
const DECLARATIONS = {
  java: TYPE_FIRST,
  cpp: TYPE_FIRST,
  javascript: SCRIPT,
  typescript: SCRIPT,
  python: [String.raw`(?:[(,]|^) *(?:self\.)?NAME: *(?<type>[\w.]+(?:\[[\w.,|\[\] ]*\])?)`, String.raw`\bfor NAME in (?=(?<each>.*))`, ASSIGNED],
  go: [String.raw`(?:[(,]|\bvar|^)[ \t]*(?:\w+, *)*NAME(?:, *\w+)* +(?<type>[\w.*\[\]]+)`, String.raw`, *NAME := range (?=(?<each>.*))`, ASSIGNED],
};

/** @type {Record<string, string>} */
const SCRIPT_NAMES = { "[]": "Array", '"': "String", string: "String", number: "Number" };

/** @type {Record<string, Record<string, string>>} The table's names for literals and synonyms. */
const SYNONYMS = {
  java: { '"': "String" },
  python: { "[]": "list", "{}": "dict", '"': "str", List: "list", Dict: "dict", Set: "set", Deque: "deque", sorted: "list" },
  javascript: SCRIPT_NAMES,
  typescript: SCRIPT_NAMES,
};

/** Methods that return an element, in the languages whose tables don't say so. */
const TAKES_ELEMENT = /^(at|back|front|get|pop|popleft|setdefault|shift|top)$/;

/**
 * @param {string} text
 * @returns {Type | undefined}
 */
function parseType(text) {
  const bare = text.replace(/\b(const|std::)|\| *\w+|[*&\s]/g, "");
  const element = /^\[\w*\](.*)|^map\[\w*\](.*)|(.*)\[\]$/.exec(bare);
  if (element) return { name: "[]", args: [parseType(element[1] ?? element[2] ?? element[3])] };
  const [, name, inside] = /^([\w.]+)(?:[<[](.*)[>\]])?$/.exec(bare) ?? [];
  const args = inside ? splitList(inside).map(parseType) : [];
  return name === "Optional" && bare.includes("[") ? args[0] : name ? { name, args } : undefined;
}

/** @type {(type: Type) => Type | undefined} */
const elementOf = ({ name, args }) => args[/map|dict/i.test(name) ? 1 : 0];

/**
 * Replaces the type variables in what a method returns with the arguments of its owner.
 * @param {Type | undefined} type
 * @param {Type} owner
 * @returns {Type | undefined}
 */
function bind(type, owner) {
  if (type && /^[EKTV]$/.test(type.name)) return owner.args[type.name === "V" ? 1 : 0];
  return type && { ...type, args: type.args.map((each) => bind(each, owner)) };
}

/**
 * @param {string} text starts with a bracket
 * @returns {string} what follows its partner
 */
function afterBrackets(text) {
  for (let at = 0, depth = 0; at < text.length; at++) {
    depth += Number("([{".includes(text[at])) - Number(")]}".includes(text[at]));
    if (depth === 0) return text.slice(at + 1);
  }
  return "";
}

/**
 * @param {string} code
 * @returns {string} the chain of names, calls and indexes that it ends with
 */
function lastChain(code) {
  const line = code.replace(/\s+(?=\.|$)/g, "").replace(/[?!](?=\.|$)/g, "").replaceAll("->", ".");
  let start = line.length;
  for (let depth = 0; start > 0; start--) {
    const character = line[start - 1];
    depth += Number(")]".includes(character)) - Number("([".includes(character));
    if (depth < 0 || (depth === 0 && !/[\w.(["]/.test(character))) break;
  }
  return (line.slice(0, start).endsWith("new ") ? "new " : "") + line.slice(start);
}

/**
 * @param {string} language
 * @param {Table} table
 */
export function makeInference(language, table) {
  /** @type {(name: string) => string} */
  const tableName = (name) => (Object.hasOwn(SYNONYMS[language] ?? {}, name) ? SYNONYMS[language][name] : name);

  /** @type {(type: Type) => Members | undefined} */
  function membersOf({ name, isStatic }) {
    const owners = [name, name.slice(name.lastIndexOf(".") + 1)].map((each) => (isStatic ? each : `${tableName(each)}#`));
    const owner = owners.find((each) => Object.hasOwn(table, each));
    return owner ? table[owner] : undefined;
  }

  /** @type {(name: string, code: string, source: string, depth: number) => Type | undefined} */
  function variable(name, code, source, depth) {
    const found = DECLARATIONS[language]
      .flatMap((pattern) => [...code.matchAll(new RegExp(pattern.replace("NAME", name), "gm"))])
      .filter(({ groups }) => !NO_TYPE.test(groups?.type ?? ""))
      .sort((one, other) => other.index - one.index);
    for (const { index, groups: { type, names, value, each } = {} } of found.slice(0, DECLARATIONS_TRIED)) {
      if (type) return parseType(type);
      const position = names ? splitList(names).findIndex((target) => target.split(".").at(-1) === name) : 0;
      const given = expression(each ?? splitList(value)[position] ?? "", code.slice(0, index), source, depth + 1);
      const known = each ? given?.args[0] : given;
      if (known && !known.isStatic) return known;
    }
    const documented = [...source.matchAll(new RegExp(String.raw`(?:@param \{(.*)\} ${name}\b|:type ${name}: (.*))`, "g"))].at(-1);
    return documented && parseType(documented[1] ?? documented[2]);
  }

  /** @type {(name: string, call: string) => Type | undefined} */
  function constructed(name, call) {
    const type = { name, args: name === "defaultdict" ? [undefined, parseType(/\w*/.exec(call.slice(1))?.[0] ?? "")] : [] };
    return membersOf(type) && type;
  }

  /** @type {(text: string, code: string, source: string, depth: number) => [Type | undefined, string]} the type, and the text that's left */
  function firstPart(text, code, source, depth) {
    if (text.startsWith('"')) return [{ name: '"', args: [] }, text.replace(/^"+/, "")];
    const made = new RegExp(String.raw`^new (${TYPE})(?=[([{])`).exec(text) ?? (language === "go" ? /^&?([\w.*[\]]+)(?=\{)/.exec(text) : null);
    if (made) {
      const rest = text.slice(made[0].length);
      return rest.startsWith("[") ? [{ name: "[]", args: [] }, ""] : [parseType(made[1]), afterBrackets(rest)];
    }
    if (/^[[{]/.test(text)) {
      const first = expression(text.slice(1), code, source, depth + 1);
      return [{ name: text[0] === "[" ? "[]" : "{}", args: [first] }, afterBrackets(text).replace(/^ *\*.*/, "")];
    }
    const [all = "", name] = /^(?:(?:self|this)\.|collections\.(?=\w+\())?([A-Za-z_]\w*)/.exec(text) ?? [];
    const rest = text.slice(all.length);
    if (rest.startsWith("(")) return [name && constructed(name, rest) || undefined, afterBrackets(rest)];
    return [name ? (variable(name, code, source, depth) ?? { name, args: [], isStatic: true }) : undefined, rest];
  }

  /** @type {(text: string, code: string, source: string, depth: number) => Type | undefined} */
  function expression(text, code, source, depth) {
    if (depth > DEPTH_MAX) return undefined;
    const chain = text.replace(/^(\s*\w+\s*=(?!=))*\s*/, "").replace(/->|[?!]\./g, ".");
    let [type, rest] = firstPart(chain, code, source, depth);
    while (type && /^(\.\w|\[)/.test(rest)) {
      const name = /^\.(\w+)/.exec(rest)?.[1];
      if (name) {
        const returns = membersOf(type)?.[name]?.returns;
        type = returns ? bind(parseType(returns), type) : TAKES_ELEMENT.test(name) ? elementOf(type) : undefined;
        rest = rest.slice(name.length + 1);
        if (rest.startsWith("(")) rest = afterBrackets(rest);
      } else {
        if (!/^\[[^\]]*:/.test(rest)) type = elementOf(type); // a slice has the type of the whole
        rest = afterBrackets(rest);
      }
    }
    return /^\s*([;,:)\]{?]|$)/.test(rest) ? type : undefined;
  }

  return {
    membersOf,
    /**
     * @param {string} before the source up to the end of an expression
     * @param {string} after the rest, where fields may be declared
     */
    typeAt(before, after) {
      const [start, end] = [blanked(before, language).slice(-CHARACTERS_READ), blanked(after, language).slice(0, CHARACTERS_READ)];
      const fields = DECLARATIONS[language] === TYPE_FIRST ? `${end}\n` : "";
      return expression(lastChain(start.slice(-500)), fields + start, before, 0);
    },
  };
}
