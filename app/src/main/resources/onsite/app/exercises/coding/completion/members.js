// Prints a line for each of JavaScript's built-in types, and for their members. LibraryMember.java describes its parts.
import { runInNewContext } from "node:vm";

/** A new context has the language's own globals, and none of Node's. @type {string[]} */
const GLOBALS = runInNewContext("Object.getOwnPropertyNames(globalThis)").filter((/** @type {string} */ name) => /^[A-Z]/.test(name));
const HIDDEN = /^(_|prototype$|constructor$|(anchor|big|blink|bold|fixed|fontcolor|fontsize|italics|link|small|strike|sub|sup)$)/;

/** @type {Record<string, () => any>} */
const SAMPLES = {
  "Array#": () => ["a"],
  "String#": () => "a",
  "Map#": () => new Map(),
  "Set#": () => new Set(),
  "Iterator#": () => ["a"].values(),
  Array: () => Array,
  Iterator: () => Iterator,
  Map: () => Map,
  Object: () => ({ keys: Object.keys, values: Object.values }),
};

/** Each method accepts one of these. @type {unknown[][]} */
const ARGUMENTS = [[() => 0], [1], [new Set()], [[], () => 0]];

/**
 * The type of what a method has returned; empty unless it's always the same.
 * @param {string} owner
 * @param {string} name
 * @param {unknown} value
 */
function typeOf(owner, name, value) {
  const element = owner === "Map#" && name === "values" ? "V" : "E";
  const changesElements = /map|entries|matchAll/i.test(name) || (owner === "Array#" && name === "keys");
  if (Array.isArray(value)) return owner === "String#" ? "string[]" : /map/i.test(name) ? "Array" : "E[]";
  if (value instanceof Iterator) return changesElements ? "Iterator" : `Iterator<${element}>`;
  if (value instanceof Set && owner === "Set#") return "Set<E>";
  if (value instanceof Map) return owner === "Map#" ? "Map<K,V>" : "Map";
  return typeof value === "string" && (owner === "String#" || name === "join") ? "string" : "";
}

/**
 * Finds out what a method returns by calling it.
 * @param {string} owner
 * @param {string} name
 */
function result(owner, name) {
  for (const values of owner in SAMPLES ? ARGUMENTS : []) {
    try {
      return typeOf(owner, name, SAMPLES[owner]()[name](...values));
    } catch {
      continue;
    }
  }
  return "";
}

/**
 * Prints the members of an object, with those that it inherits, as a typed array does.
 * @param {string} owner
 * @param {any} object
 */
function printMembers(owner, object) {
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(object))) {
    const detail = typeof value !== "function" ? "" : value.length ? "(…)" : "()";
    const isOfEveryFunction = typeof object === "function" && (name === "length" || name === "name");
    if (!HIDDEN.test(name) && !isOfEveryFunction) console.log([owner, name, detail, result(owner, name)].join("\t"));
  }
  const parent = Object.getPrototypeOf(object);
  if (parent && parent !== Object.prototype && parent !== Function.prototype) printMembers(owner, parent);
}

for (const name of [...GLOBALS, "console"]) {
  const statics = Reflect.get(globalThis, name);
  console.log(["(provided)", name, "", ""].join("\t"));
  if (typeof statics !== "number") printMembers(name, statics);
  if (statics.prototype) printMembers(`${name}#`, statics.prototype);
}
