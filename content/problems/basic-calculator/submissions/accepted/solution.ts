function calculate(s: string): number {
  const outer: number[][] = []; // the total and the sign before each open parenthesis
  let total = 0;
  let sign = 1;
  let number = 0;
  for (const c of s) {
    if (c >= "0" && c <= "9") {
      number = number * 10 + Number(c);
      continue;
    }
    total += sign * number;
    number = 0;
    if (c === "+" || c === "-") {
      sign = c === "+" ? 1 : -1;
    } else if (c === "(") {
      outer.push([total, sign]);
      total = 0;
      sign = 1;
    } else if (c === ")") {
      const [outerTotal, outerSign] = outer.pop()!;
      total = outerTotal + outerSign * total;
    }
  }
  return total + sign * number;
}
