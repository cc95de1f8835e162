// Says what a step did, such as "nums[1] is now 0".
import { differ, keyOf, shortened } from "./step-values.js";

/** @import {HeapObject, Value} from "./step-replay.js" */
/** @import {Scene} from "./step-scene.js" */

/** @typedef {(string | {code: string})[]} Sentence */

const SENTENCES_MAX = 4;
const CELLS_MAX = 3;

/** Sets each inserted part as code. @type {(words: TemplateStringsArray, ...codes: string[]) => Sentence} */
const sentence = (words, ...codes) => words.flatMap((word, i) => (i < codes.length ? [word, { code: codes[i] }] : [word]));

/** @type {(said: Sentence) => string} */
export const spoken = (said) => said.map((part) => (typeof part === "string" ? part : part.code)).join("");

/**
 * The values that `others` lacks, counting duplicates.
 * @type {(values: Value[], others: Value[]) => Value[]}
 */
export function without(values, others) {
  const counts = new Map();
  for (const key of others.map(keyOf)) counts.set(key, (counts.get(key) ?? 0) + 1);
  return values.filter((value) => counts.set(keyOf(value), (counts.get(keyOf(value)) ?? 0) - 1).get(keyOf(value)) < 0);
}

/** @type {(scene: Scene, path: string, old: HeapObject, now: HeapObject) => Sentence[]} */
function changesOf({ write }, path, old, now) {
  const list = (/** @type {Value[]} */ values) => shortened(values.map((value) => write(value, 24)).join(", "), 40);
  const whole = () => [sentence`${path} is now ${write({ ref: now.id })}`];
  if (now.kind === "object") {
    return [...now.fields].filter(([name, value]) => differ(old.fields.get(name), value)).map(([name, value]) => sentence`${`${path}.${name}`} is now ${write(value)}`);
  }
  if (now.kind === "list" && now.size === old.size) {
    const cells = [...now.items.keys()].filter((i) => differ(old.items[i], now.items[i]));
    return cells.length > CELLS_MAX ? whole() : cells.map((i) => sentence`${`${path}[${i}]`} is now ${write(now.items[i])}`);
  }
  const isWhole = now.size === now.items.length && old.size === old.items.length;
  if (!isWhole && now.size !== old.size) return [[{ code: path }, ` now has ${now.size} items`]];
  if (now.kind === "map") {
    const earlier = new Map(old.keys.map((key, i) => [keyOf(key), old.items[i]]));
    const gone = isWhole ? without(old.keys, now.keys) : [];
    const set = now.keys.flatMap((key, i) => (differ(earlier.get(keyOf(key)), now.items[i]) ? [sentence`${`${path}[${write(key, 20)}]`} is now ${write(now.items[i])}`] : []));
    if (gone.length) set.push(sentence`Removed ${list(gone)} from ${path}`);
    return set.length || !now.keys.some((key, i) => differ(key, old.keys[i])) ? set : whole();
  }
  const [added, removed] = isWhole ? [without(now.items, old.items), without(old.items, now.items)] : [[], []];
  return [...(added.length ? [sentence`Added ${list(added)} to ${path}`] : []), ...(removed.length ? [sentence`Removed ${list(removed)} from ${path}`] : [])];
}

/** @type {(scene: Scene) => Sentence[]} */
function changes(scene) {
  const variables = scene.frames.toReversed().flat();
  const owners = new Set(variables.map(({ owner }) => owner));
  const ofObjects = scene.step.touched.flatMap((id) => {
    const found = scene.reached.get(id);
    const old = found && scene.earlier(found.object);
    return found && old && !owners.has(id) ? changesOf(scene, found.path, old, found.object) : [];
  });
  // A closure's variable is in several frames.
  const changed = variables.filter((variable) => variable.changed).filter(({ name }, i, all) => all.findIndex((each) => each.name === name) === i);
  return [...ofObjects, ...changed.map(({ name, value }) => sentence`${name} is now ${scene.write(value)}`)];
}

/** Python's constructors all have the same name. @type {(scene: Scene, index: number) => string} */
function callName({ step }, index) {
  const { name, vars } = step.frames[index];
  return name === "__init__" ? `new ${step.object(vars.get("self"))?.type ?? "object"}` : name;
}

/** Words for a call, a return or an exception. @type {(scene: Scene) => Sentence[]} */
function eventOf(scene) {
  const { step, write, frames } = scene;
  const top = frames.length - 1;
  const name = callName(scene, top);
  if (step.event === "throw") return [[step.value?.text ?? "Your code threw an exception"]];
  if (step.event === "return") return [step.value && !name.startsWith("new ") ? sentence`${name} returns ${write(step.value)}` : sentence`${name} returns`];
  if (step.continued > top) return [];
  const given = frames[top].filter(({ name: each, owner }) => !owner && each !== "this" && each !== "self");
  if (top === 0) {
    const isBrief = given.length <= 3 && given.every(({ value }) => typeof value.scalar === "number");
    return [sentence`${isBrief ? `${name}(${given.map(({ value }) => write(value)).join(", ")})` : name} starts`];
  }
  const caller = callName(scene, top - 1);
  const news = given.filter(({ value }) => step.object(value)?.kind !== "list").slice(0, SENTENCES_MAX - 1);
  return [caller === name && name !== "function" ? sentence`${name} calls itself` : sentence`${caller} calls ${name}`, ...news.map((each) => sentence`${each.name} is ${write(each.value, 20)}`)];
}

/**
 * @param {Scene} scene
 * @returns {{place: string, sentences: Sentence[]}} at least one sentence, starting with the most important
 */
export function describe(scene) {
  const { step, before, ran } = scene;
  const all = [...eventOf(scene), ...changes(scene)];
  const sentences = all.length > SENTENCES_MAX ? [...all.slice(0, SENTENCES_MAX - 1), [`${all.length - SENTENCES_MAX + 1} more changes`]] : all;
  if (step.printed) sentences.push(sentence`Printed ${shortened(step.printed.trim() || JSON.stringify(step.printed), 60)}`);
  if (!sentences.length) sentences.push(before?.event === "return" ? sentence`Back in ${callName(scene, step.frames.length - 1)}` : [ran === step.line ? `Still on line ${ran}` : `Line ${step.line} is next`]);
  const isCall = step.continued < step.frames.length;
  const caller = step.frames.at(-2);
  const place = step.event !== "line" ? `On line ${step.line}` : !isCall ? `After line ${ran}` : caller ? `On line ${caller.line}` : `Before line ${step.line}`;
  return { place, sentences };
}
