// Explains an error that only a newer Node avoids. LeetCode's is newer than that of most Linux distributions.

/** Patterns for what V8 calls missing, each with the first Node that has it. @type {[RegExp, number][]} */
const FEATURES = [
  [/\.(?:toSorted|toReversed|toSpliced|with|isWellFormed|toWellFormed)$/, 20],
  [/\b(?:Object|Map)\.groupBy$/, 21],
  [/\.(?:union|intersection|difference|symmetricDifference|isSubsetOf|isSupersetOf|isDisjointFrom)$/, 22],
  [/\.(?:keys|values|entries|matchAll)\(\.\.\.\)\.(?:map|filter|flatMap|reduce|forEach|some|every|find)$/, 22],
  [/\.(?:toArray|take|drop)$|^Iterator$|\bArray\.fromAsync$|\bPromise\.withResolvers$/, 22],
  [/\bRegExp\.escape$|^Float16Array$/, 24],
  [/\.getOrInsert(?:Computed)?$/, 26],
];

/** @param {string} message of an error @param {string} version of this Node */
function withVersionAdvice(message, version) {
  const missing = /^(.+?) is not (?:a function|defined)/.exec(message)?.[1] ?? "";
  const needed = FEATURES.find(([pattern]) => pattern.test(missing))?.[1] ?? 0;
  if (needed <= parseInt(version)) return message;
  const name = missing.slice(missing.lastIndexOf(".") + 1);
  return `${message}. The built-in ${name} needs Node ${needed} or newer, and this computer has Node ${version}`;
}

module.exports = { withVersionAdvice };
