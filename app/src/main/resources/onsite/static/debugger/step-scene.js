// Decides what a step shows: the name of each object, which ones get a picture, and what points at them.
import { differ, makeWriter, shapeOf, variablesOf } from "./step-values.js";

/** @import {HeapObject, Step, Value} from "./step-replay.js" */
/** @import {Indexes} from "./step-indexes.js" */

/** @typedef {{name: string, value: Value, owner?: string, frame: number, changed: boolean, old?: Value}} Variable */
/** @typedef {{name: string, outer: boolean, changed: boolean}} Pointer `outer` if it belongs to a waiting call */
/** @typedef {{name: string, value: Value, frame: number, indexes?: Indexes}} Subject a collection or a string to draw */
/** @typedef {ReturnType<typeof makeScene>} Scene */

const OBJECTS_MAX = 300;
const PICTURES_MAX = 8;

/**
 * @param {Step} step
 * @param {Step | undefined} before
 * @returns {Variable[][]} by frame. A field appears only in the innermost call on its object
 */
function variablesByFrame(step, before) {
  const owners = new Set();
  const frames = [...step.frames.keys()].reverse().map((frame) => {
    const earlier = frame < step.continued ? before?.frames[frame].vars : undefined;
    const variables = variablesOf(step, frame).filter(({ owner }) => !owners.has(owner));
    for (const { owner } of variables) if (owner) owners.add(owner);
    return variables.map(({ name, value, owner }) => {
      const known = owner ? before?.object({ ref: owner })?.fields : earlier;
      const old = known?.get(owner ? name.replace(/^\w+\./, "") : name);
      return { name, value, owner, frame, old, changed: Boolean(known) && differ(old, value) };
    });
  });
  return frames.reverse();
}

/**
 * Finds the shortest way to write each object, such as `dp[2]` or `curr.next`.
 * @param {Step} step
 * @param {{name: string, value: Value}[]} roots
 * @param {(value: Value, room: number) => string} write
 */
function reach(step, roots, write) {
  /** @type {Map<string, {object: HeapObject, path: string}>} */
  const reached = new Map();
  /** @type {(value: Value, path: () => string) => void} */
  function visit(value, path) {
    const object = value.ref !== undefined && reached.size < OBJECTS_MAX && !reached.has(value.ref) && step.object(value);
    if (!object) return;
    const name = path();
    reached.set(object.id, { object, path: name.length > 24 && shapeOf(step, object) ? `(${write(value, 20)})` : name.slice(0, 80) });
  }
  for (const { name, value } of roots) visit(value, () => name);
  for (const { object, path } of reached.values()) {
    for (const [name, value] of object.fields) visit(value, () => `${path}.${name}`);
    object.items.forEach((value, i) => visit(value, () => `${path}[${object.kind === "map" ? write(object.keys[i], 20) : i}]`));
    for (const key of object.keys) visit(key, () => `(${write(key, 20)})`);
  }
  return reached;
}

/**
 * @param {Step} step
 * @param {Step | undefined} before
 * @param {{language: string, lines: string[], indexes: Map<string, Indexes>}} code
 */
export function makeScene(step, before, { language, lines, indexes }) {
  const writer = makeWriter(step, language);
  const frames = variablesByFrame(step, before);
  const top = frames.length - 1;
  const variables = frames.toReversed().flat();
  /** The line that ran since the step before. */
  const ran = before?.frames[Math.min(top, step.continued - 1)]?.line;

  // Of two names for one object, the one in that line reads best.
  const words = lines[(ran ?? 0) - 1]?.match(/\w+/g) ?? /** @type {string[]} */ ([]);
  const mentioned = words.flatMap((word) => frames[top].filter(({ name }) => name === word));
  const returned = step.event === "return" && step.value ? [{ name: "result", value: step.value }] : [];
  const reached = reach(step, [...mentioned, ...variables, ...returned], writer.write);

  /** @type {Map<string, Subject>} */
  const subjects = new Map();
  /** @type {(name: string, value: Value, frame: number, depth: number) => void} */
  function offer(name, value, frame, depth) {
    const object = step.object(value);
    const guessed = indexes.get(name.slice(name.lastIndexOf(".") + 1));
    const key = object?.id ?? `"${name}`;
    if (subjects.has(key) || subjects.size >= PICTURES_MAX) return;
    if (object?.kind === "object") {
      if (depth === 0 && !shapeOf(step, object)) for (const [field, held] of object.fields) offer(`${name}.${field}`, held, frame, 1);
    } else if (object ? object.type !== "tuple" || guessed : typeof value.scalar === "string" && guessed) {
      subjects.set(key, { name, value, frame, indexes: guessed });
    }
  }
  for (const { name, value, frame } of variables) offer(name, value, frame, 0);

  // In a recursion, each name points only where the innermost call has it.
  const visible = variables.filter(({ frame, owner }) => owner || step.frames.findLastIndex(({ name }) => name === step.frames[frame].name) === frame);
  /** @type {(variable: Variable) => Pointer} */
  const pointer = ({ name, frame, changed }) => ({ name, outer: frame < top, changed });
  /** Evaluates `i` or `i-1`. @type {(name: string, among?: Variable[]) => (Pointer & {at: number}) | undefined} */
  function indexNamed(name, among = visible) {
    const [base, offset = 0] = name.split(/(?=[-+])/);
    const variable = among.find((each) => each.name === base);
    return variable && Number.isInteger(variable.value.scalar) ? { ...pointer(variable), name, at: Number(variable.value.scalar) + Number(offset) } : undefined;
  }

  return {
    step,
    before,
    ...writer,
    frames,
    ran,
    reached,
    /** Strings first, then by age, so that pictures keep their places. */
    subjects: [...subjects.values()].sort((one, other) => Number(one.value.ref ?? 0) - Number(other.value.ref ?? 0) || one.name.localeCompare(other.name)),
    indexNamed,
    /** The indexes into a collection, under any of its names. @param {Subject} subject */
    indexesInto(subject) {
      const aliases = visible.filter(({ value }) => value.ref !== undefined && value.ref === subject.value.ref);
      const holders = [{ ...subject, owner: variables.find(({ name }) => name === subject.name)?.owner }, ...aliases.map((alias) => ({ ...alias, indexes: indexes.get(alias.name) }))];
      // Another function's `i` is a different variable.
      const found = holders.flatMap(({ indexes: guessed, frame, owner }) => {
        const among = visible.filter((each) => owner || each.owner || each.frame === frame);
        return [...(guessed?.names ?? [])].flatMap((name) => indexNamed(name, among) ?? []);
      });
      return found.sort((one, other) => Number(one.outer) - Number(other.outer)).filter(({ name }, i) => found.findIndex((each) => each.name === name) === i);
    },
    /** @type {(node: HeapObject) => Pointer[]} */
    pointersAt: (node) => visible.filter(({ value }) => value.ref === node.id).map(pointer).filter(({ name }, i, all) => all.findIndex((each) => each.name === name) === i),
    /** The ids of what any call's variables hold. */
    held: new Set(variables.map(({ value }) => value.ref)),
    /** The object as it was in the step before. @type {(object: HeapObject) => HeapObject | undefined} */
    earlier: (object) => before?.object({ ref: object.id }),
  };
}
