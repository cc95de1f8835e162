function isNumber(s: string): boolean {
  const isExponent = (c: string) => c === "e" || c === "E";
  let hasDigit = false;
  let hasDot = false;
  let hasExponent = false;
  for (let i = 0; i < s.length; i++) {
    const c = s[i];
    if (c >= "0" && c <= "9") {
      hasDigit = true;
    } else if (c === "." && !hasDot && !hasExponent) {
      hasDot = true;
    } else if (isExponent(c) && hasDigit && !hasExponent) {
      hasExponent = true;
      hasDigit = false; // the exponent needs its own digits
    } else if (c === "+" || c === "-") {
      if (i > 0 && !isExponent(s[i - 1])) return false;
    } else {
      return false;
    }
  }
  return hasDigit;
}
