// The grammar of each language. Those that every kind of exercise uses come with the page, and the others on demand.
import { java } from "@codemirror/lang-java";
import { python } from "@codemirror/lang-python";
import { go } from "@codemirror/lang-go";

/** @typedef {any} Mode CodeMirror's `LanguageSupport`, which comes without its types */

/** @type {Record<string, Mode>} */
const loaded = { java: java(), python: python(), go: go() };

/** @type {Record<string, () => Promise<Mode>>} `Assets` doesn't preload these modules. */
const onDemand = {
  cpp: async () => (await import("@codemirror/lang-cpp")).cpp(),
  javascript: async () => (await import("@codemirror/lang-javascript")).javascript(),
  typescript: async () => (await import("@codemirror/lang-javascript")).javascript({ typescript: true }),
  sql: async () => {
    const { sql, PostgreSQL } = await import("@codemirror/lang-sql");
    return sql({ dialect: PostgreSQL, upperCaseKeywords: true });
  },
};

/**
 * @param {string} language
 * @returns {Mode | undefined} nothing for plain text, or if the mode isn't loaded yet
 */
export const modeOf = (language) => (Object.hasOwn(loaded, language) ? loaded[language] : undefined);

/**
 * Calls back with a language's mode: immediately if it's loaded, and never if there is none. Without a connection,
 * code stays plain text.
 * @param {string} language
 * @param {(mode: Mode) => void} use
 */
export function withMode(language, use) {
  if (modeOf(language)) use(modeOf(language));
  else if (Object.hasOwn(onDemand, language)) onDemand[language]().then((mode) => use((loaded[language] ??= mode)), () => {});
}
