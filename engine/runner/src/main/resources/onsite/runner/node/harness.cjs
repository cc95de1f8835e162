// Runs one JavaScript or TypeScript submission inside the sandbox: it's started beforehand, serves one submission, and
// is killed. File descriptor 0 brings the submission and its tests, 1 takes the answers, and 2 takes what it prints.
//
// The Java package onsite.runner.wire describes the format. The header has the nonce, the signature, and a line of
// JSON with the source.
const { Buffer } = require("node:buffer");
const { Console } = require("node:console");
const fs = require("node:fs");
const process = require("node:process");
const { Writable } = require("node:stream");
const { Worker, isMainThread, workerData } = require("node:worker_threads");

const ANSWERS = 1;
const PRINTS = 2;
const TEST = 0;
const RECORD = -2;
const MESSAGE_CHARACTERS_MAX = 2000;

/** About two million calls. Only the part in use takes memory. */
const STACK_MEBIBYTES = 200;

/** How the judge recognizes code that runs, but doesn't match the signature. */
const MISFIT = "Your code compiles, but it doesn't fit this problem: ";

// A submission may replace these.
const { cpuUsage } = process;
const { readSync, writeSync } = fs;

/** @param {number} file @param {string | Uint8Array} data */
function write(file, data) {
  const bytes = Buffer.from(data);
  for (let done = 0; done < bytes.length;) done += writeSync(file, bytes, done);
}

function cpuNanos() {
  const { user, system } = cpuUsage();
  return 1000 * (user + system);
}

/** Blocking reads from the judge. */
class Requests {
  unread = Buffer.alloc(0);

  /** Reads until `size` bytes are there, or the stream ends. @param {number} size */
  has(size) {
    let end = this.unread.length;
    if (end >= size) return true;
    const bytes = Buffer.allocUnsafeSlow(size + (1 << 16));
    this.unread.copy(bytes);
    for (let count = 1; count > 0 && end < size; end += count)
      count = readSync(0, bytes, end, bytes.length - end, null);
    this.unread = bytes.subarray(0, end);
    return end >= size;
  }

  /** @param {number} size */
  take(size) {
    if (!this.has(size)) process.exit(0);
    const taken = this.unread.subarray(0, size);
    this.unread = this.unread.subarray(size);
    return taken;
  }

  /** @returns {string} */
  line() {
    while (!this.unread.includes("\n") && this.has(this.unread.length + 1));
    return this.take(this.unread.indexOf("\n") + 1 || 1)
      .toString()
      .slice(0, -1);
  }

  *frames() {
    while (this.has(8)) {
      const head = this.take(8);
      yield { kind: head.readInt32LE(0), body: this.take(head.readInt32LE(4)) };
    }
  }
}

/** Makes prints synchronous. A worker's own streams wait for the event loop, which a submission never yields to. */
function redirectPrints() {
  const stream = new Writable();
  stream.write = (/** @type {string | Uint8Array} */ data) => {
    write(PRINTS, data);
    return true;
  };
  Object.defineProperties(process, { stdout: { value: stream }, stderr: { value: stream } });
  globalThis.console = new Console({ stdout: stream, ignoreErrors: false });
}

/** Gives the submission an empty standard input. It would wait for the real one, which stays open between tests. */
function hideRequests() {
  const { readFileSync } = fs;
  /** @type {(file: any, ...rest: any[]) => any} */
  const readFile = (file, ...rest) => readFileSync(file === 0 ? "/dev/null" : file, ...rest);
  /** @type {(file: number, ...rest: any[]) => number} */
  const read = (file, ...rest) => (file === 0 ? 0 : readSync(file, ...rest));
  Object.assign(fs, { readFileSync: readFile, readSync: read });
}

/** Describes anything that was thrown as JSON, with the submission's line. @param {any} error @param {string} file */
function described(error, file) {
  try {
    if (!(error instanceof Error)) return JSON.stringify({ type: "Error", message: `your code threw ${error}` });
    let type = String(error.name);
    const message = String(error.message).slice(0, MESSAGE_CHARACTERS_MAX);
    if (message === "Maximum call stack size exceeded") type = "RecursionError";
    if (message === "Array buffer allocation failed") type = "MemoryError";
    const frame = String(error.stack)
      .split("\n")
      .find((line) => /^\s+at /.test(line) && line.includes(`${file}:`));
    return JSON.stringify({ type, message, file, line: Number(frame?.match(/:(\d+):\d+\)?$/)?.[1] ?? 0) });
  } catch {
    return JSON.stringify({ type: "Error" }); // reading it ran the submission's code, which threw again
  }
}

/** @param {{librariesFile: string, expected: string}} settings `expected` is the language to prepare for */
function serve({ librariesFile, expected }) {
  const { prepare } = require("./call.cjs");
  const { CompileError, Loader } = require("./loader.cjs");
  const { Misfit, findEntry } = require("./entry.cjs");
  const { WrongShape, readSignature } = require("./wire.cjs");
  const loader = new Loader(librariesFile);
  if (expected === "typescript") loader.warmUp();
  redirectPrints();
  hideRequests();
  write(ANSWERS, "ready\n");

  const requests = new Requests();
  const nonce = requests.line();
  const signature = readSignature(() => requests.line());
  /** @type {import("./loader.cjs").Source} */
  const source = JSON.parse(requests.line());

  /** @param {string} kind @param {string} payload */
  function send(kind, payload, nanos = 0) {
    write(ANSWERS, `${nonce} ${kind} ${nanos} ${payload.replaceAll("\n", " ")}\n`);
  }

  /** Loads the submission, or tells the judge why that fails. */
  function load() {
    try {
      return findEntry(signature, source, () => loader.load(source, signature));
    } catch (error) {
      if (error instanceof Misfit) send("entry", MISFIT + error.message);
      else if (error instanceof CompileError) send("compile", JSON.stringify({ ...error, message: error.message }));
      else send("load", described(error, source.file));
      return null;
    }
  }

  /** Runs one test, and sends its answer. @param {import("./entry.cjs").Entry} entry @param {Uint8Array} body */
  function runTest(entry, body) {
    const test = prepare(signature, entry, body);
    let nanos = -cpuNanos();
    const result = test.run((work) => {
      nanos += cpuNanos();
      work();
      nanos -= cpuNanos();
    });
    nanos += cpuNanos();
    send("ok", test.answer(result), nanos);
  }

  const entry = load();
  if (!entry) return;
  let index = 0;
  let steps = 0;
  const step = (/** @type {string} */ snapshot) => {
    send("step", snapshot);
    write(PRINTS, `\x01${nonce} ${++steps}\n`);
  };
  for (const { kind, body } of requests.frames()) {
    write(PRINTS, `\x01${nonce} ${index++}\n`);
    try {
      if (kind === TEST) runTest(entry, body);
      else if (kind === RECORD) require("./recorder.cjs").record(source, () => runTest(entry, body), step);
      else
        send(
          "ok",
          require("./heap.cjs").weigh(() => prepare(signature, entry, body), kind > 1),
        );
    } catch (error) {
      const isWrong = error instanceof WrongShape;
      if (index === 1 && entry.doubt && (isWrong || error instanceof TypeError)) send("doubt", MISFIT + entry.doubt);
      send(isWrong ? "wrong" : "error", isWrong ? error.message : described(error, source.file));
    }
  }
  send("end", "");
}

// Only a worker can get a large stack on every system. Node's own ends at about 11,000 calls.
if (isMainThread) {
  const [, script, librariesFile, heapMebibytes, expected] = process.argv;
  const resourceLimits = { stackSizeMb: STACK_MEBIBYTES, maxOldGenerationSizeMb: Number(heapMebibytes) };
  // Without `stdout` and `stderr`, Node makes both pipes non-blocking, and long answers break off.
  new Worker(script, { workerData: { librariesFile, expected }, resourceLimits, stdout: true, stderr: true })
    .on("error", (/** @type {any} */ error) => write(PRINTS, `FATAL ERROR: ${error?.message}\n`))
    .on("exit", (/** @type {number} */ status) => process.reallyExit(status));
} else {
  serve(workerData);
  process.exit(0);
}
