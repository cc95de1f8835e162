function evalRPN(tokens: string[]): number {
  const values: number[] = []; // operands waiting for an operator
  for (const token of tokens) {
    if ("+-*/".includes(token)) {
      const right = values.pop()!;
      const left = values.pop()!;
      values.push(apply(token, left, right));
    } else {
      values.push(Number(token));
    }
  }
  return values[0];
}

function apply(operator: string, left: number, right: number): number {
  if (operator === "+") return left + right;
  if (operator === "-") return left - right;
  if (operator === "*") return left * right;
  return Math.trunc(left / right);
}
