// Turns one test into calls of the submission, and their results into an answer.
const { ColumnReader, WrongShape, encode, shown } = require("./wire.cjs");

/**
 * @typedef {import("./wire.cjs").Signature} Signature
 * @typedef {import("./entry.cjs").Entry} Entry
 * @typedef {InstanceType<typeof ColumnReader>} Reader
 * @typedef {object} Test a test whose arguments are built
 * @property {(untimed: (work: () => void) => void) => any} run makes the calls
 * @property {(result: any) => string} answer writes what `run` returned as JSON
 */

/** Stopping the clock takes longer than writing a list of this length. */
const TIMED_ELEMENTS_MAX = 64;

/** Later calls can't change results of these types. */
const IMMUTABLE = new Set(["void", "int", "long", "double", "boolean", "string"]);

/** @param {Signature} signature @param {Entry} entry @param {Uint8Array} body @returns {Test} */
function prepare(signature, entry, body) {
  const reader = new ColumnReader(body, entry.nodeClasses, (value) => long(value, entry.longs));
  return signature.creator
    ? classTest(signature.creator, signature.methods, entry, reader)
    : functionTest(signature, entry, reader);
}

/** Never rounds an argument. @param {bigint} value @param {Entry["longs"]} longs */
function long(value, longs) {
  if (longs !== "bigint" && BigInt(Number(value)) === value) return Number(value);
  if (longs !== "number") return value;
  throw new WrongShape(`a number can't hold ${value} exactly: declare the parameter as bigint, like the starter code`);
}

/** The string that an array of characters stands for. Anything else stays as it is. @param {any} letters */
function joined(letters) {
  const isText = Array.isArray(letters) && letters.every((each) => typeof each === "string" && [...each].length === 1);
  return isText ? letters.join("") : letters;
}

/** @param {Signature} signature @param {Entry} entry @param {Reader} reader @returns {Test} */
function functionTest({ methods: [method, back], answer }, entry, reader) {
  const values = method.parameters.map(({ type }, i) => {
    const [value] = reader.column(type, 1);
    if (!entry.takesCharacters[i]) return value;
    return type === "string" ? [...value] : value.map((/** @type {string} */ row) => [...row]);
  });
  const name = answer.replace(/^(copy|node) of |\[:return]$/, "");
  const position = method.parameters.findIndex((parameter) => parameter.name === name);
  if (answer.startsWith("node of ")) {
    values.forEach((node, i) => (values[i] = reader.given[position].find((each) => each.val === node?.val) ?? node));
  }

  function run() {
    const result = entry.call(0, values);
    if (!back) return result;
    encode(method.result, result); // or the input itself could make the round trip
    entry.forgetGlobals();
    return entry.call(1, [result]);
  }

  /** @param {any} result */
  function written(result) {
    if (position < 0 || answer.startsWith("node of ")) return encode((back ?? method).result, result);
    const { type } = method.parameters[position];
    const argument = values[position];
    if (answer === name && entry.takesCharacters[position]) {
      return encode(type, type === "string" ? joined(argument) : argument.map(joined));
    }
    if (answer === name) return encode(type, argument);
    if (answer.startsWith("copy of ")) {
      return `[${encode(type, result, new Set(reader.given.flat()))},${encode(type, argument)}]`;
    }
    if (!Number.isInteger(result) || result < 0 || result > argument.length) {
      throw new WrongShape(`it returned ${shown(result)}, but ${name} has ${argument.length} elements`);
    }
    return `[${result},${encode(type, argument.slice(0, result))}]`; // anything may follow the prefix
  }

  return { run, answer: written };
}

/**
 * @param {import("./wire.cjs").Method} creator @param {Signature["methods"]} methods
 * @param {Entry} entry @param {Reader} reader @returns {Test}
 */
function classTest(creator, methods, entry, reader) {
  const first = creator.parameters.map(({ type }) => reader.column(type, 1)[0]);
  /** @type {number[]} */
  const order = reader.column("int[]", 1)[0];
  const calls = methods.map(({ parameters, result }, i) => {
    const [count] = reader.ints(1);
    const columns = parameters.map(({ type }) => reader.column(type, count));
    return { name: entry.names[i], columns, result, isImmutable: IMMUTABLE.has(result), made: 0 };
  });
  const values = order.map((method) => {
    const row = calls[method].made++;
    return calls[method].columns.map((column) => column[row]);
  });
  const results = new Array(order.length).fill(null);

  /** @type {Test["run"]} */
  function run(untimed) {
    const target = entry.construct(first);
    for (let i = 0; i < order.length; i++) {
      const call = calls[order[i]];
      const result = target[call.name](...values[i]);
      if (call.isImmutable) results[i] = result;
      else if (result?.length <= TIMED_ELEMENTS_MAX) results[i] = encode(call.result, result);
      else snapshot(untimed, i, result);
    }
  }

  /** @param {(work: () => void) => void} untimed @param {number} i @param {any} result */
  function snapshot(untimed, i, result) {
    untimed(() => (results[i] = encode(calls[order[i]].result, result)));
  }

  const written = (/** @type {number} */ method, /** @type {number} */ i) =>
    calls[method].isImmutable ? encode(calls[method].result, results[i]) : results[i];
  return { run, answer: () => `[${order.map(written).join(",")}]` };
}

module.exports = { prepare };
