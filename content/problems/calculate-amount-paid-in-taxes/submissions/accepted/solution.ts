function calculateTax(brackets: number[][], income: number): number {
  let cents = 0;
  let taxed = 0;
  for (const [upper, percent] of brackets) {
    const reached = Math.min(income, upper);
    cents += (reached - taxed) * percent;
    taxed = reached;
  }
  return cents / 100;
}
