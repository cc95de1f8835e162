// Reads the values of a step: which objects are nodes, what a frame's variables are, and how each is written.

/** @import {HeapObject, Step, Value} from "./step-replay.js" */

/** @type {Record<string, Record<string, string>>} */
const SPELLINGS = { python: { null: "None", true: "True", false: "False" }, go: { null: "nil" } };
/** The usual names of a list's links. */
export const NEXT = /^(next|nxt|newer)$/i;
export const PREV = /^(prev|previous|pre|older)$/i;
/** @type {Record<string, RegExp>} */
const FIELDS = { next: NEXT, left: /^left$/i, right: /^right$/i, key: /^key$/i, value: /^val(ue)?$/i };

/** Equal for equal values. @type {(value: Value | undefined) => string} */
export const keyOf = (value) => (value?.ref !== undefined ? `#${value.ref}` : value?.text !== undefined ? `~${value.text}` : `${typeof value?.scalar}${value?.scalar}`);

/** Whether the recorder left it out, because it had reached its bound. @type {(value: Value | undefined) => boolean} */
export const isOmitted = (value) => /^[^"].*…$/.test(value?.text ?? "");

/** A value can look different only because the bound has moved. @type {(one: Value | undefined, other: Value | undefined) => boolean} */
export const differ = (one, other) => keyOf(one) !== keyOf(other) && !isOmitted(one) && !isOmitted(other);

/** @type {(text: string, most: number) => string} */
export const shortened = (text, most) => (text.length > most ? `${text.slice(0, most - 1)}…` : text);

/**
 * Finds a field under any of its usual names.
 * @type {(object: HeapObject, name: string) => Value | undefined}
 */
export function fieldOf({ fields }, name) {
  if (fields.has(name) || !Object.hasOwn(FIELDS, name)) return fields.get(name);
  for (const [each, value] of fields) if (FIELDS[name].test(each)) return value;
  return undefined;
}

/** @type {(step: Step, index: number) => Value | undefined} */
const receiverOf = ({ frames }, index) => frames[index].vars.get("this") ?? frames[index].vars.get("self");

/**
 * A link must lead to its own type: a cache with the sentinels `left` and `right` is no tree.
 * @type {(step: Step, object: HeapObject | undefined) => "tree" | "chain" | undefined}
 */
export function shapeOf(step, object) {
  if (object?.kind !== "object" || object.id === receiverOf(step, 0)?.ref) return undefined;
  const links = (/** @type {string} */ name) => {
    const value = fieldOf(object, name);
    return value && (value.ref === undefined ? (value.scalar ?? null) === null : step.object(value)?.type === object.type);
  };
  return links("left") && links("right") ? "tree" : links("next") ? "chain" : undefined;
}

/**
 * A frame's variables, with the fields of `this` in its place.
 * @param {Step} step
 * @param {number} index
 * @returns {{name: string, value: Value, owner?: string}[]} `owner` is the id of a field's object
 */
export function variablesOf(step, index) {
  const { vars } = step.frames[index];
  return [...vars].flatMap(([name, value]) => {
    const object = name === "this" || name === "self" ? step.object(value) : undefined;
    if (object?.kind !== "object" || shapeOf(step, object)) return [{ name, value }];
    return [...object.fields].map(([field, held]) => ({ name: vars.has(field) ? `${name}.${field}` : field, value: held, owner: object.id }));
  });
}

/** @typedef {ReturnType<typeof makeWriter>} Writer */

/**
 * @param {Step} step
 * @param {string} language
 */
export function makeWriter(step, language) {
  /** What a node holds, such as `3`, or `1: 10` with a key. @type {(node: HeapObject) => string} */
  function label(node) {
    const named = ["key", "value"].flatMap((name) => fieldOf(node, name) ?? []);
    const held = named.length ? named : [...node.fields.values()].filter(({ scalar }) => (scalar ?? null) !== null);
    return held.slice(0, 2).map((value) => (value.ref === undefined ? bare(value) : "…")).join(": ") || "•";
  }

  /**
   * @param {Value | undefined} value
   * @param {number} room about how many characters it may take
   * @returns {string}
   */
  function write(value, room = 40) {
    const object = step.object(value);
    if (!object) {
      if (value?.scalar === undefined) return shortened(value?.text ?? "?", room);
      const spelled = JSON.stringify(value.scalar);
      return shortened(SPELLINGS[language]?.[spelled] ?? spelled, Math.max(room, 20));
    }
    if (shapeOf(step, object)) return `node ${shortened(label(object), 20)}`;
    const names = [...object.fields.keys()];
    const values = object.kind === "object" ? [...object.fields.values()] : object.items;
    const parts = [];
    let left = room - 4;
    for (const [i, item] of values.entries()) {
      if (left <= 0) break;
      const key = object.kind === "map" ? write(object.keys[i], left / 2) : names[i];
      const part = `${key === undefined ? "" : `${shortened(key, 24)}: `}${write(item, item.ref === undefined ? Math.max(left, 20) : left / 2)}`;
      parts.push(part);
      left -= part.length + 2;
    }
    if (parts.length < Math.max(object.size, values.length)) parts.push("…");
    const inside = parts.join(", ");
    if (object.kind === "object") return `${shortened(object.type, 24)}(${inside})`;
    return object.kind !== "list" ? `{${inside}}` : object.type === "tuple" ? `(${inside})` : `[${inside}]`;
  }

  /** For a cell, where one visible character needs no quotes. @type {(value: Value | undefined) => string} */
  const bare = (value) => (typeof value?.scalar === "string" && /^[!-~]$/.test(value.scalar) ? value.scalar : write(value, 24));

  return { write, bare, label };
}
