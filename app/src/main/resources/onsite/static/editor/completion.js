// Suggests the members of library types and of the given nodes after a dot.
import { getJson } from "../shared/requests.js";
import { makeInference } from "./inference.js";
import { endsInText } from "./source-text.js";

/** @typedef {import("./inference.js").Table} Table */

/** @type {Record<string, Record<string, string>>} The type of each field of the nodes that problems give. */
const NODES = {
  ListNode: { val: "int", next: "ListNode" },
  TreeNode: { val: "int", left: "TreeNode", right: "TreeNode" },
  GraphNode: { val: "int", neighbors: "List<GraphNode>" },
  RandomNode: { val: "int", next: "RandomNode", random: "RandomNode" },
};

/** @type {Record<string, typeof NODES>} Fields that a toolchain doesn't list. */
const FIELDS = { java: { "[]": { length: "int" } }, cpp: { pair: { first: "K", second: "V" } } };

/** @type {(language: string) => Table} */
function givenTypes(language) {
  /** @type {(name: string) => string} */
  const spelled = (name) => (language === "go" ? name[0].toUpperCase() + name.slice(1) : name);
  /** @type {(type: string) => string} */
  const listed = (type) => (language === "java" ? type : type.replace(/List<(\w+)>/, language === "cpp" ? "vector<$1>" : "$1[]"));
  return Object.fromEntries(Object.entries({ ...NODES, ...FIELDS[language] }).map(([owner, fields]) => [
    `${owner}#`,
    Object.fromEntries(Object.entries(fields).map(([name, type]) => [spelled(name), { detail: "", returns: listed(type) }])),
  ]));
}

/** @type {Map<string, Promise<Table>>} */
const libraries = new Map();

/**
 * Fetches a language's table once. After a failure, the next call tries again.
 * @param {string} language
 * @returns {Promise<Table>}
 */
export function libraryOf(language) {
  const table = libraries.get(language) ?? getJson(`/api/v1/library/${language}`)
    .then((response) => (response.ok ? response.json() : {}), () => (libraries.delete(language), {}));
  libraries.set(language, table);
  return table;
}

/**
 * A source of completions for CodeMirror. It offers nothing if it can't tell the type, or once the name is complete:
 * an open list would take the arrow keys.
 * @param {string} language
 * @returns {(context: any) => Promise<object | null>}
 */
export const membersIn = (language) => async (context) => {
  const { state, pos, explicit } = context;
  const typed = context.matchBefore(language === "cpp" ? /(\.|->)\w*/ : /\??\.\w*/);
  if (!typed || endsInText(state.sliceDoc(0, pos), language)) return null;
  const { typeAt, membersOf } = makeInference(language, { ...givenTypes(language), ...(await libraryOf(language)) });
  const type = typeAt(state.sliceDoc(0, typed.from), state.sliceDoc(pos));
  const members = type && membersOf(type);
  if (!members) return null;
  /** @type {(text: string) => boolean} */
  const isUnfinished = (text) => /^\w*$/.test(text) && !Object.hasOwn(members, text);
  const start = typed.text.replace(/^\W+/, "");
  if (!explicit && !isUnfinished(start)) return null;
  const options = Object.entries(members).map(([label, { detail }]) => ({ label, detail, type: detail ? "method" : "property" }));
  return { from: pos - start.length, options, validFor: isUnfinished };
};
