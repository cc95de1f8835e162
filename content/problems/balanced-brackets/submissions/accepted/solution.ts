function balancedBrackets(pairs: number, depth: number): string[] {
  const traces: string[] = [];

  // Completes the string in every way. There are `left` pairs to open and `open` pairs to close.
  function extend(trace: string, left: number, open: number): void {
    if (left + open === 0) traces.push(trace);
    if (left > 0 && open < depth) extend(trace + "(", left - 1, open + 1);
    if (open > 0) extend(trace + ")", left, open - 1);
  }

  extend("", pairs, 0);
  return traces;
}
