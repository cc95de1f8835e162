// Reads shortcuts on keyboards whose layout has no Latin letters.

/**
 * The key's own name, or the Latin letter or digit in its place: Ctrl+Я is Ctrl+Z. Latin layouts keep their letters.
 * @param {{key: string, code: string}} event
 */
export function shortcutKey({ key, code }) {
  const isOtherScript = /^[^\p{ASCII}\p{Script=Latin}]+$/u.test(key);
  return isOtherScript && /^(Key|Digit).$/.test(code) ? code.slice(-1).toLowerCase() : key;
}
