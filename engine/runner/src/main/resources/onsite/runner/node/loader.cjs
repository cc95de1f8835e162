// Compiles and runs a submission's file, with the names and libraries that LeetCode provides.
const { readFileSync } = require("node:fs");
const { isBuiltin } = require("node:module");
const { posix } = require("node:path");
const vm = require("node:vm");
const queuesFor = require("./queues.cjs");
const { onsiteQueue, withQueues } = require("./shift.cjs");
const { TypeScript, unsupportedIn } = require("./typescript.cjs");

/**
 * @typedef {object} Source
 * @property {string} file
 * @property {string} text
 * @property {string} bare the text with comments and literals blanked out
 * @property {boolean} typed whether it's TypeScript
 * @property {boolean} fastQueues whether shift.cjs may rewrite it
 * @typedef {Map<string, any>} Definitions the functions and classes at a file's top level, by name
 */

const KEYWORDS = new Set(
  `arguments await break case catch class const continue debugger default delete do else enum export extends false
  finally for function if implements import in instanceof interface let new null package private protected public return
  static super switch this throw true try typeof var void while with yield`.split(/\s+/),
);

class CompileError extends Error {
  /** @param {string} message @param {string} file */
  constructor(message, file, line = 0, column = 0) {
    super(message);
    Object.assign(this, { file, line, column });
  }
}

/** Plain functions, as on LeetCode: old code may inherit from them with `call`. */
const NODES = {
  /** @this {any} */
  ListNode: function (val = 0, next = null) {
    this.val = val;
    this.next = next;
  },
  /** @this {any} */
  TreeNode: function (val = 0, left = null, right = null) {
    this.val = val;
    this.left = left;
    this.right = right;
  },
  /** @this {any} @param {any[]} neighbors */
  GraphNode: function (val = 0, neighbors = []) {
    this.val = val;
    this.neighbors = neighbors;
  },
  /** @this {any} */
  RandomNode: function (val = 0, next = null, random = null) {
    this.val = val;
    this.next = next;
    this.random = random;
  },
};

class Loader {
  /** @type {Map<string, {exports: any}>} */
  modules = new Map();

  /** Node's own globals. Reading some of them loads a library. */
  builtIn = new Set(Object.getOwnPropertyNames(globalThis));

  /** Sources by path, such as `lodash/lodash.min.js`. @type {Record<string, string> | undefined} */
  #libraries;

  /** @type {InstanceType<typeof TypeScript> | undefined} */
  #typeScript;

  /** @param {string} librariesFile read when a library is first needed */
  constructor(librariesFile) {
    this.librariesFile = librariesFile;
  }

  /** @returns {Record<string, string>} */
  get libraries() {
    return (this.#libraries ??= JSON.parse(readFileSync(this.librariesFile, "utf8")));
  }

  get typeScript() {
    return (this.#typeScript ??= new TypeScript((name) => this.library(name)));
  }

  /** Loads and runs Sucrase, so that a submission needn't wait for that. */
  warmUp() {
    const code = "export class A<T> { b: T[] = []; c(d: number): void { for (let e = 0; e < d; e++) f(e); } }";
    this.typeScript.toJavaScript({ text: code, bare: code });
  }

  /** Sucrase's packages for source maps and debugging aren't there, and are never called. @param {string} name */
  library(name) {
    const paths = [`${name}.js`, `${name}/index.js`, `${name}/dist/index.js`];
    const path = paths.find((each) => each in this.libraries);
    if (!path) return {};
    let module = this.modules.get(path);
    if (!module) {
      this.modules.set(path, (module = { exports: {} }));
      const near = (/** @type {string} */ other) =>
        this.library(other[0] === "." ? posix.join(path, "..", other) : other);
      vm.compileFunction(this.libraries[path], ["module", "exports", "require"])(module, module.exports, near);
    }
    return module.exports;
  }

  /** @param {Source} source @param {string} suffix code to append @returns {() => any} */
  compiled({ file, text, bare, typed, fastQueues }, suffix) {
    try {
      const isPlain = !typed && !/^\s*(import|export)\b/m.test(bare);
      /** @param {import("./typescript.cjs").Code} code */
      const script = (code) => (isPlain ? code.text : this.typeScript.toJavaScript(code));
      const written = script({ text, bare });
      vm.compileFunction(written, [], { filename: file }); // errors are about the code as it was written
      const fast = fastQueues && script({ text: withQueues(text, bare), bare: withQueues(bare, bare) });
      return vm.compileFunction((fast || written) + suffix, [], { filename: file });
    } catch (/** @type {any} */ error) {
      const [, stackLine = 0, indent] = /^.*:(\d+)\n.*\n(?:([ \t]*)\^)?/.exec(error.stack) ?? [];
      // Without its types, a line has other columns.
      const stackColumn = typed || indent === undefined ? 0 : indent.length + 1;
      const { line, column } = error.loc ?? { line: Number(stackLine), column: stackColumn };
      const message = unsupportedIn(bare.split("\n")[line - 1] ?? "") ?? error.message.replace(/ \(\d+:\d+\)$/, "");
      throw new CompileError(message, file, line, column);
    }
  }

  /** The globals, which a submission's own definitions hide. @param {Source} source @param {any} Node */
  globals({ file, bare }, Node) {
    const queues = queuesFor(bare);
    /** @param {string} name @returns {any} */
    const required = (name) => {
      if (/^@datastructures-js\/(priority-queue|queue|deque|heap)$/.test(name)) return queues;
      if (name === "lodash") return this.library("lodash/lodash.min");
      if (name.startsWith("lodash/")) return required("lodash")[name.slice("lodash/".length)];
      if (isBuiltin(name)) return require(name);
      const there = "Node's standard library, lodash, and the queues of datastructures-js";
      throw new CompileError(`the library ${name} is missing: Onsite has ${there}`, file);
    };
    const module = { exports: {} };
    const _ = /(?<![\w$.])_(?![\w$]|\s*[,)\]=:]|\s+(of|in)\b)|=\s*_\b/.test(bare) ? required("lodash") : undefined;
    return { ...queues, ...NODES, Node, _Node: Node, _, require: required, module, exports: module.exports };
  }

  /**
   * Runs the file. Each call returns new definitions, which share no variables with earlier ones.
   * @param {Source} source @param {import("./wire.cjs").Signature} signature
   */
  load(source, signature) {
    const usual = JSON.stringify(signature).includes("RandomNode") ? "RandomNode" : "GraphNode";
    const globals = this.globals(source, NODES[usual]);
    Object.assign(globalThis, globals, { onsiteQueue });
    const provided = new Set(Object.values(globals));
    const names = [...new Set(source.bare.match(/(?<![\w$.#])[A-Za-z_$][\w$]*/g))].filter(
      (name) => !KEYWORDS.has(name) && !this.builtIn.has(name),
    );
    const values = this.compiled(
      source,
      `\n;return [${names.map((name) => `typeof ${name} == "function" && ${name}`)}]`,
    )();
    const { name: wanted } = signature.creator ?? signature.methods[0];
    /** @type {any} */
    const exported = globals.module.exports;
    const main = typeof exported === "function" ? exported : exported?.default;
    /** @type {Definitions} */
    const definitions = new Map();
    /** @param {string} name @param {any} value */
    function define(name, value) {
      if (typeof value === "function" && !provided.has(value)) definitions.set(name, value);
    }
    define(main?.name && main.name !== "default" ? main.name : wanted, main);
    Object.entries(exported ?? {}).forEach(([name, value]) => name !== "default" && define(name, value));
    names.forEach((name, i) => define(name, values?.[i]));
    /** @type {Record<string, any>} */
    const nodeClasses = { ...NODES, [usual]: definitions.get("_Node") ?? definitions.get("Node") ?? NODES[usual] };
    for (const kind in NODES) nodeClasses[kind] = definitions.get(kind) ?? nodeClasses[kind];
    return { definitions, nodeClasses };
  }
}

module.exports = { CompileError, Loader };
