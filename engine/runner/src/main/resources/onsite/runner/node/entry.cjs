// Finds what the signature requires among a submission's definitions, or says what has to change. Solutions from other
// sites have functions or a class of any name, and a method may have the name by which most people know it.

/**
 * @typedef {import("./wire.cjs").Method} Method
 * @typedef {import("./loader.cjs").Source} Source
 * @typedef {import("./loader.cjs").Definitions} Definitions
 * @typedef {object} Entry
 * @property {(method: number, values: any[]) => any} call calls a function
 * @property {(values: any[]) => any} construct creates the object of a class problem
 * @property {string[]} names what the submission calls each method
 * @property {Record<string, any>} nodeClasses
 * @property {boolean[]} takesCharacters for each of a function's parameters, whether its strings become arrays
 * @property {"number" | "bigint" | "either"} longs "either" gets a bigint only for what a number can't hold
 * @property {() => void} forgetGlobals
 * @property {string} doubt a change that matters only if the first test fails
 */

/** The function that a problem's adapter defines. It gets `known`, and returns definitions that take precedence. */
const ADAPTER = "forOnsite";

class Misfit extends Error {}

/** Finds a name, where `twoSum` and `two_sum` are the same. @param {string[]} names @param {Method} method */
function matching(names, { name, knownAs }) {
  const letters = (/** @type {string} */ word) => word.replaceAll("_", "").toLowerCase();
  return [name, knownAs]
    .flatMap((wanted) => [
      ...names.filter((each) => each === wanted),
      ...names.filter((each) => letters(each) === letters(wanted)),
    ])
    .find((each) => letters(each) !== "");
}

/**
 * Like `matching`, but a solution under the well-known name may have a helper with the problem's own name.
 * @param {string[]} names @param {(name: string) => any} code @param {Method} method
 */
function entryAmong(names, code, method) {
  const own = matching(names, method);
  const known = matching(names, { ...method, name: "" });
  if (!own || !known) return own;
  const calls = (/** @type {string} */ from, /** @type {string} */ to) => new RegExp(`\\b${to}\\(`).test(code(from));
  return calls(known, own) && !calls(own, known) ? known : own;
}

/** The methods of a class, including functions that it assigns to fields. @param {any} type */
function methodsOf(type) {
  const names = [];
  for (let each = type.prototype; each && each !== Object.prototype; each = Object.getPrototypeOf(each)) {
    names.push(...Object.getOwnPropertyNames(each).filter((name) => name !== "constructor"));
  }
  const field = /^class\b/.test(type) ? /(?:\bthis\.|[{};]\s*|^\s*)/ : /\bthis\./;
  const assigned = new RegExp(field.source + /(\w+)\s*=\s*(?:function\b|(?:\([^()]*\)|\w+)\s*=>)/.source, "gm");
  return [...names, ...[...String(type).matchAll(assigned)].map(([, name]) => name)];
}

/** @param {Method} method */
function head({ name, parameters }) {
  return `${name}(${parameters.map((parameter) => parameter.name).join(", ")})`;
}

/**
 * Prefers a method of `Solution` to a function, and that to a method of another class.
 * @param {Definitions} definitions @param {Method} method
 * @returns {{name: string, code: any, call: (values: any[]) => any} | undefined}
 */
function findFunction(definitions, method) {
  /** @param {any} Type */
  function inClass(Type) {
    const name = Type && entryAmong(methodsOf(Type), (key) => Type.prototype[key], method);
    const call = (/** @type {any[]} */ values) => new Type()[name](...values);
    return name && { name, code: Type.prototype[name], call };
  }
  const functions = [...definitions.keys()].filter((key) => !/^class\b/.test(definitions.get(key)));
  const name = entryAmong(functions, (key) => definitions.get(key), method);
  const code = name && definitions.get(name);
  return (
    inClass(definitions.get("Solution")) ??
    (name ? { name, code, call: (values) => code(...values) } : [...definitions.values()].map(inClass).find(Boolean))
  );
}

/** @param {Definitions} definitions @param {Method} method @param {Method[]} all @returns {never} */
function missingFunction(definitions, method, all) {
  const Solution = definitions.get("Solution");
  const names = Solution ? methodsOf(Solution) : [...definitions.keys()].filter((name) => !/^_?[A-Z]/.test(name));
  const others = names.filter((name) => !all.some((each) => matching([name], each)));
  const fitting = others.filter(
    (name) => (Solution?.prototype[name] ?? definitions.get(name))?.length === method.parameters.length,
  );
  if (fitting.length === 1) throw new Misfit(`rename ${fitting[0]} to ${method.name}`);
  if (others.length === 1) throw new Misfit(`change ${others[0]} to ${head(method)}`);
  throw new Misfit(Solution ? `add ${head(method)} to class Solution` : `write function ${head(method)}`);
}

/** @param {Definitions} definitions @param {Method} creator @param {Method[]} methods */
function findClass(definitions, creator, methods) {
  const className = matching([...definitions.keys()], creator);
  if (!className) {
    const other = [...definitions].find(([, type]) => methods.every((method) => matching(methodsOf(type), method)));
    if (other) throw new Misfit(`rename class ${other[0]} to ${creator.name}`);
    throw new Misfit(`write class ${creator.name} with ${methods.map(head).join(" and ")}`);
  }
  const Type = definitions.get(className);
  const names = methods.map((method) => matching(methodsOf(Type), method) ?? "");
  const missing = methods.filter((_, i) => !names[i]);
  if (missing.length > 0) throw new Misfit(`add ${missing.map(head).join(" and ")} to class ${className}`);
  return { Type, names };
}

/**
 * The types of a function's parameters, from its last declaration with annotations or JSDoc; none if it has neither.
 * @param {Source} source @param {string} name
 */
function declaredTypes({ text, bare }, name) {
  const heads = new RegExp(
    `^.*?(?<![\\w$])${name}\\s*(?:=\\s*(?:function\\b\\s*\\w*\\s*)?)?\\(([^()]*)\\)\\s*(?:[{:]|=>)`,
    "gm",
  );
  const declarations = [...bare.matchAll(heads)].map(({ 1: parameters, index }) => {
    const before = text.slice(0, index).trimEnd();
    const comment = before.endsWith("*/") ? before.slice(before.lastIndexOf("/*")) : "";
    const types = parameters.includes(":")
      ? parameters.matchAll(/:([^,=]+)/g)
      : comment.matchAll(/@param\s*\{([^}]+)/g);
    return [...types].map(([, type]) => type.replace(/\s|readonly/g, "").toLowerCase());
  });
  return declarations.filter((types) => types.length > 0).at(-1) ?? [];
}

/** What code calls a grid's rows, in loops and callbacks. @param {string} grid @param {string} bare */
function rowNames(grid, bare) {
  const named = new RegExp(`(\\w+)\\s+of\\s+${grid}\\b|\\b${grid}\\.\\w+\\(\\s*(?:function\\s*)?\\(?\\s*(\\w+)`, "g");
  return ["row", ...[...bare.matchAll(named)].map(([, inLoop, inCallback]) => inLoop ?? inCallback)];
}

/**
 * Whether code expects arrays of characters, as on LeetCode, where the problem has strings. Without a declared type,
 * that shows when it assigns to a grid's cell, or calls a method that strings lack.
 * @param {import("./wire.cjs").Parameter} parameter @param {string | undefined} declared @param {string} bare
 */
function takesCharacters({ name, type }, declared, bare) {
  const depth = type === "string" ? 0 : type === "string[]" ? 1 : -1;
  if (depth < 0) return false;
  if (declared && /string|char/.test(declared)) return declared.split(/\[]|array</).length === depth + 2;
  if (!/^(grid|board|matrix|seats|tasks)$/.test(name)) return false;
  const row = depth === 0 ? name : `(${[...rowNames(name, bare), `${name}\\[\\w+]`].join("|")})`;
  if (new RegExp(`\\b${row}\\.(join|map|flatMap|forEach|fill|every|some|filter|reduce|sort)\\(`).test(bare)) return !/\.(split|charAt)\(/.test(bare);
  const assigns = /]\s*\[[^\n=]*]\s*=[^=]/.test(bare);
  return depth === 1 && assigns && !/\.(split|charAt)\(/.test(bare);
}

/** @param {string[]} declared the types of the `long` parameters @param {string} bare @returns {Entry["longs"]} */
function longsFor(declared, bare) {
  if (declared.some((type) => type.includes("bigint"))) return "bigint";
  if (/\bBigInt\(/.test(bare)) return "either";
  return /\b\d+n\b|\bBigInt\./.test(bare) && !declared.some((type) => type.includes("number")) ? "bigint" : "number";
}

/** Returns a function that resets the variables that sloppy code created by assigning to them. */
function globalsSnapshot() {
  const values = () => Object.entries(Object.getOwnPropertyDescriptors(globalThis)).filter(([, each]) => each.writable);
  const before = new Map(values().map(([name, { value }]) => [name, value]));
  const known = new Set(Object.keys(globalThis));
  return () => {
    for (const name of Object.keys(globalThis)) {
      if (!known.has(name)) Reflect.deleteProperty(globalThis, name);
      else if (before.has(name)) Reflect.set(globalThis, name, before.get(name));
    }
  };
}

/** @param {Definitions} definitions */
function adapted(definitions) {
  const found = new Map();
  /** Calls one of the solution's functions. @param {string} name @param {any[]} values */
  function known(name, ...values) {
    const method = { name, knownAs: "", parameters: [], result: "" };
    if (!found.has(name))
      found.set(name, findFunction(definitions, method) ?? missingFunction(definitions, method, []));
    return found.get(name).call(values);
  }
  const adapter = definitions.get(ADAPTER);
  return adapter ? new Map(Object.entries(adapter(known))) : definitions;
}

/**
 * @param {import("./wire.cjs").Signature} signature @param {Source} source
 * @param {() => {definitions: Definitions, nodeClasses: Record<string, any>}} load
 * @returns {Entry}
 */
function findEntry({ creator, methods }, source, load) {
  const { definitions, nodeClasses } = load();
  const type = creator && findClass(adapted(definitions), creator, methods);
  // The second method of a round trip is loaded separately, so that it shares no variables with the first.
  const functions = (type ? [] : methods).map((method, i) => {
    const own = i === 0 ? adapted(definitions) : load().definitions;
    return findFunction(own, method) ?? missingFunction(own, method, methods);
  });
  const names = type?.names ?? functions.map(({ name }) => name);
  const declared = names.map((name) => declaredTypes(source, name));
  const longs = methods.flatMap(({ parameters }, i) =>
    declared[i].filter((_, j) => parameters[j]?.type.includes("long")),
  );
  // JavaScript allows any number of arguments, and solutions use that: `isValid(root, low, high)`.
  const count = functions[0]?.code?.length ?? methods[0].parameters.length;
  return {
    call: (method, values) => functions[method].call(values),
    construct: (values) => Reflect.construct(type?.Type, values),
    names,
    nodeClasses,
    takesCharacters: methods[0].parameters.map((each, i) => takesCharacters(each, declared[0][i], source.bare)),
    longs: longsFor(longs, source.bare),
    forgetGlobals: functions.length > 1 ? globalsSnapshot() : () => {},
    doubt:
      count === methods[0].parameters.length
        ? ""
        : `change the parameters of ${names[0]} to ${head({ ...methods[0], name: "" })}`,
  };
}

module.exports = { Misfit, findEntry };
