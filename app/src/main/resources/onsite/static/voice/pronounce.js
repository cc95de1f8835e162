// Rewrites notation and code to what a person would say: "O(n²)" is "O of n squared".

/** @type {[RegExp, string][]} */
const RULES = [
  [/\bO\(((?:[^()]|\([^()]*\))+)\)/g, "O of $1"],
  [/\b([nmk])!/g, "$1 factorial"],
  [/\^2\b/g, " squared"],
  [/\^3\b/g, " cubed"],
  [/\^/g, " to the power of "],
  [/√/g, " the square root of "],
  [/(?<=[\w\]])\[([^[\]]+)\]/g, " at $1"],
  [/(?<!\w)\[\]/g, "an empty list"],
  [/""/g, "an empty string"],
  [/\blen\(/g, "the length of ("],
  [/(?<=\w)\((?!\))/g, " of ("],
  [/->|→/g, " to "],
  [/<=|≤/g, " is at most "],
  [/>=|≥/g, " is at least "],
  [/!==?|≠/g, " is not "],
  [/ < /g, " is less than "],
  [/ > /g, " is greater than "],
  [/=+/g, " equals "],
  [/&&/g, " and "],
  [/\|\|/g, " or "],
  [/\+/g, " plus "],
  [/−| - |(?<!\w)-(?=\d)|(?<=\b[a-z])-(?=\d)/g, " minus "],
  [/[*×·]/g, " times "],
  [/ \/ /g, " over "],
  [/ % /g, " mod "],
  [/(?<=[a-z]{2})\.(?=[a-z]{2})/g, " dot "],
  [/([a-z])([A-Z])/g, "$1 $2"],
  [/[_`()[\]{}]/g, " "],
  [/ +(?=[ ,.?!]|$)/g, ""],
];

/** @type {Record<string, string>} */
const BRACKETS = { "(": "open paren", ")": "close paren", "[": "open bracket", "]": "close bracket", "{": "open brace", "}": "close brace" };

/** @param {string} text */
export function pronounce(text) {
  const spelled = text
    .replace(/[⁰¹²³⁴-⁹ⁿᵏ]+/g, (exponent) => `^${exponent.normalize("NFKC")}`)
    .replace(/"([()[\]{}]+)"/g, (_, brackets) => [...brackets].map((each) => BRACKETS[each]).join(", "))
    .replace(/\[[^[\]]*\]/g, (list) => list.replaceAll(",", ", "));
  return RULES.reduce((said, [pattern, words]) => said.replace(pattern, words), spelled).trim();
}
