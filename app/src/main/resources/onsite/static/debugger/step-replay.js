// Turns a recording into the state at each step. The Java package onsite.runner.recording has the format.
// A submission can forge its recording, so this is where every part gets its type and its bounds.

/** @typedef {{ref?: string, text?: string, scalar?: string | number | boolean | null}} Value with exactly one of these */
/**
 * @typedef {object} HeapObject
 * @property {string} id
 * @property {string} type
 * @property {"list" | "set" | "map" | "object"} kind
 * @property {number} size which can be more than was recorded
 * @property {Value[]} items of a list or a set, or the values of a map
 * @property {Value[]} keys of a map
 * @property {Map<string, Value>} fields
 */
/** @typedef {{name: string, line: number, vars: Map<string, Value>}} Frame */
/**
 * @typedef {object} Step
 * @property {"line" | "return" | "throw"} event
 * @property {number} line
 * @property {Frame[]} frames at least one, starting with the outermost
 * @property {number} continued how many of these calls were already running in the step before
 * @property {Value | undefined} value what's returned or thrown
 * @property {string} printed since the step before
 * @property {string[]} touched the ids of the objects that are new or changed
 * @property {(value: Value | undefined) => HeapObject | undefined} object looks up a reference
 */

const STEPS_MAX = 2_001;
const ITEMS_MAX = 100;
const TEXT_MAX = 400;

/** @type {(raw: any) => string} */
const textOf = (raw) => (typeof raw === "string" || typeof raw === "number" ? String(raw).slice(0, TEXT_MAX) : "?");
/** @type {(raw: any) => number} */
const countOf = (raw) => (Number.isSafeInteger(raw) && raw > 0 ? raw : 0);
/** @type {(raw: any, most?: number) => any[]} */
const listOf = (raw, most = ITEMS_MAX) => (Array.isArray(raw) ? raw.slice(0, most) : []);
/** @type {(raw: any) => [string, any][]} */
const entriesOf = (raw) => (raw && typeof raw === "object" ? Object.entries(raw) : []);
/** @type {(raw: any) => Map<string, Value>} */
const namedOf = (raw) => new Map(listOf(entriesOf(raw)).map(([name, value]) => [textOf(name), valueOf(value)]));

/** @type {(raw: any) => Value} */
function valueOf(raw) {
  if (typeof raw === "string") return { scalar: textOf(raw) };
  if (raw === null || typeof raw !== "object") return { scalar: raw ?? null };
  return "ref" in raw ? { ref: textOf(raw.ref) } : { text: textOf(raw.text) };
}

/** @type {(id: string, raw: any) => HeapObject} */
function objectOf(id, raw) {
  const type = textOf(raw?.type);
  const kind = ["list", "set", "map"].includes(raw?.kind) ? raw.kind : "object";
  const listed = kind === "object" ? [] : listOf(raw.items);
  const keys = kind === "map" ? listed.map((pair) => valueOf(pair?.[0])) : [];
  const items = listed.map((item) => valueOf(kind === "map" ? item?.[1] : item));
  // In JavaScript, a literal such as {val, next} is a node, and any other is a map.
  const has = (/** @type {string} */ name) => keys.some((key) => key.scalar === name);
  if (type === "Object" && (has("next") || (has("left") && has("right")))) {
    return { id, type, kind: "object", size: 0, items: [], keys: [], fields: new Map(keys.map((key, i) => [String(key.scalar), items[i]])) };
  }
  return { id, type, kind, size: Math.max(countOf(raw?.size), items.length), items, keys, fields: namedOf(kind === "object" && raw?.fields) };
}

/**
 * @param {any} recording
 * @returns {Step[]}
 */
export function replay(recording) {
  /** @type {Map<string, {since: number, object: HeapObject}[]>} */
  const versions = new Map();
  /** @type {Step[]} */
  const steps = [];
  for (const raw of listOf(recording?.steps, STEPS_MAX)) {
    const index = steps.length;
    const before = steps.at(-1);
    const frames = Array.from({ length: Math.min(countOf(raw?.depth) || 1, ITEMS_MAX) }, (_, i) => {
      const frame = raw?.frames?.[i];
      return (!frame && before?.frames[i]) || { name: textOf(frame?.name), line: countOf(frame?.line), vars: namedOf(frame?.vars) };
    });
    const heap = entriesOf(raw?.heap);
    for (const [id, object] of heap) {
      if (!versions.has(id)) versions.set(id, []);
      versions.get(id)?.push({ since: index, object: objectOf(id, object) });
    }
    const event = raw?.event === "return" || raw?.event === "throw" ? raw.event : "line";
    const running = before?.frames.slice(0, before.event === "return" && event !== "throw" ? -1 : undefined) ?? [];
    const firstNew = frames.findIndex((frame, i) => frame.name !== running[i]?.name);
    steps.push({
      event,
      line: frames[frames.length - 1].line,
      frames,
      continued: firstNew < 0 ? frames.length : firstNew,
      value: raw?.value === undefined ? undefined : valueOf(raw.value),
      printed: typeof raw?.printed === "string" ? textOf(raw.printed) : "",
      touched: heap.map(([id]) => id),
      object: (value) => (value?.ref === undefined ? undefined : versions.get(value.ref)?.findLast(({ since }) => since <= index)?.object),
    });
  }
  return steps;
}
