function countAffected(n: number, calls: number[][], broken: number): number {
  const callers: number[][] = Array.from({ length: n }, () => []);
  for (const [caller, callee] of calls) {
    callers[callee].push(caller);
  }
  const seen: boolean[] = new Array(n).fill(false);
  seen[broken] = true;
  const stack = [broken];
  let affected = 0;
  while (stack.length > 0) {
    const service = stack.pop()!;
    affected++;
    for (const caller of callers[service]) {
      if (!seen[caller]) {
        seen[caller] = true;
        stack.push(caller);
      }
    }
  }
  return affected;
}
