// Suggests names: first the code's own, then those that need no import, then the language's keywords and built-ins.
import { ensureSyntaxTree, syntaxTree } from "@codemirror/language";
import { libraryOf } from "./completion.js";
import { endsInText } from "./source-text.js";

/** @typedef {{label: string, boost?: number}} Option */

const WORD = /[\w$\xa1-\uffff]*/;
const WHOLE_WORD = new RegExp(`^${WORD.source}$`);

/** The parser may lag behind, after a paste or a change of language. */
const PARSE_MILLIS_MAX = 500;

// A boost below 100 only orders the names that match equally well.
const LOCAL_BOOST = 99;
const PROVIDED_BOOST = 50;

/** @type {Record<string, RegExp>} The syntax nodes that declare a name. Python's and C++'s also stand for its uses. */
const NAME_NODES = {
  java: /^Definition$/,
  go: /^DefName$/,
  javascript: /^VariableDefinition$/,
  typescript: /^(Variable|Type)Definition$/,
  python: /^VariableName$/,
  cpp: /^(Field)?Identifier$/,
};
const USE = /^((Call|Member|Field)Expression|TypeDef)$/;
const FUNCTION = /^(Function(Definition|Declaration|Expression|Decl)|Method(Declaration|Decl)|ConstructorDeclaration)$/;
const INSIDE_OF_FUNCTION = /Body|Block|CompoundStatement|Param/;

/**
 * The names that the code declares, without the word at the cursor and the variables of other functions.
 * @param {any} context
 * @param {string} language
 * @returns {string[]}
 */
function localNames({ state, pos }, language) {
  /** @type {string[]} */
  const names = [];
  /** @type {(node: {from: number, to: number}) => boolean} */
  const hasCursor = ({ from, to }) => from <= pos && pos <= to;
  const tree = ensureSyntaxTree(state, state.doc.length, PARSE_MILLIS_MAX) ?? syntaxTree(state);
  tree.iterate({
    enter(/** @type {any} */ { name, node }) {
      const { parent } = node;
      if (NAME_NODES[language].test(name) && !USE.test(parent.name) && !hasCursor(node)) names.push(state.sliceDoc(node.from, node.to));
      return !(INSIDE_OF_FUNCTION.test(name) && FUNCTION.test(parent.name) && !hasCursor(parent));
    },
  });
  return names;
}

/** @type {(context: any) => Option[]} */
function grammarOptions(context) {
  /** @type {((context: any) => {options: Option[]} | null)[]} */
  const sources = context.state.languageDataAt("autocomplete", context.pos);
  return sources.flatMap((source) => source(context)?.options ?? []);
}

/**
 * A source of completions for CodeMirror. It includes the grammar's own sources, so that no name comes twice.
 * @param {string} language
 * @param {boolean} autoImports whether the judge adds the usual imports to this code
 * @returns {(context: any) => Promise<object | null>}
 */
export const namesIn = (language, autoImports) => async (context) => {
  const { from, text } = context.matchBefore(WORD);
  if (/^\d/.test(text) || (!text && !context.explicit)) return null;
  const before = context.state.sliceDoc(0, from);
  const isMember = /[^.]\.$/.test(before.slice(-2)) || (language === "cpp" && before.endsWith("->"));
  if (isMember) return null;

  /** @type {Map<string, Option>} */
  const ours = new Map();
  if (!endsInText(before, language)) {
    const provided = autoImports ? Object.keys((await libraryOf(language))["(provided)"] ?? {}) : [];
    // Among so many names, looser matches would keep the list open for almost any word.
    for (const label of provided.filter((name) => name.startsWith(text.charAt(0)))) ours.set(label, { label, boost: PROVIDED_BOOST });
    for (const label of localNames(context, language)) ours.set(label, { label, boost: LOCAL_BOOST });
  }
  const options = [...ours.values(), ...grammarOptions(context).filter(({ label }) => !ours.has(label))];
  return { from, options, validFor: (/** @type {string} */ word) => WHOLE_WORD.test(word) && word[0] === text[0] };
};
