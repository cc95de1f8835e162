function calculate(s: string): number {
  let sum = 0; // of the finished terms
  let term = 0;
  let number = 0;
  let operator = "+"; // the one before the current number
  for (let i = 0; i <= s.length; i++) {
    const c = i < s.length ? s[i] : "+"; // a final operator ends the last number
    if (c >= "0" && c <= "9") {
      number = number * 10 + Number(c);
    } else if (c !== " ") {
      if (operator === "*") {
        term *= number;
      } else if (operator === "/") {
        term = Math.trunc(term / number);
      } else {
        sum += term;
        term = operator === "+" ? number : -number;
      }
      operator = c;
      number = 0;
    }
  }
  return sum + term;
}
