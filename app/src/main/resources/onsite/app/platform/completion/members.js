// Prints a line for each member of JavaScript's usual types. LibraryMember.java describes its parts.
const OWNERS = { Array, String, Map, Set, Math, Number, Object, JSON, console };
const HIDDEN = /^(_|prototype$|constructor$|name$|(anchor|big|blink|bold|fixed|fontcolor|fontsize|italics|link|small|strike|sub|sup)$)/;

/** @type {Record<string, () => any>} */
const SAMPLES = { "Array#": () => ["a"], "String#": () => "a", Array: () => Array, Object: () => ({ keys: Object.keys, values: Object.values }) };

/**
 * Finds out whether a method returns an array or a string by calling it.
 * @param {string} owner
 * @param {string} name
 */
function result(owner, name) {
  try {
    const value = SAMPLES[owner]()[name](() => 0);
    if (Array.isArray(value)) return owner === "String#" ? "string[]" : /map/i.test(name) ? "Array" : "E[]";
    return typeof value === "string" && (owner === "String#" || name === "join") ? "string" : "";
  } catch {
    return "";
  }
}

for (const [type, statics] of Object.entries(OWNERS)) {
  for (const [owner, object] of [[type, statics], [`${type}#`, Reflect.get(statics, "prototype") ?? {}]]) {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(object))) {
      const detail = typeof value !== "function" ? "" : value.length ? "(…)" : "()";
      if (!HIDDEN.test(name) && (name !== "length" || owner !== type)) console.log([owner, name, detail, result(owner, name)].join("\t"));
    }
  }
}
