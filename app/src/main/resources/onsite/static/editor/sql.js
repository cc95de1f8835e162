// Suggests the names of an SQL exercise's tables and columns, as its statement lists them.

const TEXTS = /--.*|\/\*[^]*?(?:\*\/|$)|'[^']*'?/g;

/** @returns {Map<string, string[]>} the columns of each table */
const tables = () => new Map([...document.querySelectorAll("[data-table]")].map((table) => [
  table.getAttribute("data-table") ?? "",
  (table.getAttribute("data-columns") ?? "").split(" "),
]));

/**
 * A source of completions for CodeMirror: a table's columns after its name or alias and a dot, tables after FROM or
 * JOIN, and otherwise both. It offers nothing once a name is complete, and little for a word that may become a keyword:
 * an open list would take Enter.
 * @param {any} context
 * @returns {object | null}
 */
export function namesInSchema(context) {
  const typed = context.matchBefore(/\w*/);
  const before = context.state.sliceDoc(0, typed.from);
  if (!`${before}\0`.replace(TEXTS, "").endsWith("\0") || /(:|\bas\s+)$/i.test(before)) return null;
  const all = tables();
  const code = context.state.doc.toString().replace(TEXTS, " ");
  const owner = /(\w+)\.$/.exec(before)?.[1];
  const isOwner = (/** @type {string} */ table) => table === owner || new RegExp(`\\b${table}\\s+(as\\s+)?${owner}\\b`, "i").test(code);
  const isTable = /\b(from|join|into|update|on table)\s+$/i.test(before);
  const owners = [...all].filter(([table]) => owner && isOwner(table)); // none until FROM is written
  const columns = (owners.length ? owners : [...all]).flatMap(([, names]) => names);
  const names = [...new Set(owner ? columns : isTable ? all.keys() : [...columns, ...all.keys()])];
  const word = typed.text;
  if (!context.explicit && (names.includes(word) || (!owner && word.length < (isTable ? 1 : 3)))) return null;
  const options = names.filter((name) => name.startsWith(word)).map((label) => ({ label }));
  return { from: typed.from, options, filter: false };
}
