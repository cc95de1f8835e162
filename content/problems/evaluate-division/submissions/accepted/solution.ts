type Edge = { to: string; factor: number };
type Amount = { value: number; unit: string };

function calcEquation(equations: string[][], values: number[], queries: string[][]): number[] {
  const graph = new Map<string, Edge[]>();
  for (const [i, [a, b]] of equations.entries()) {
    if (!graph.has(a)) graph.set(a, []);
    if (!graph.has(b)) graph.set(b, []);
    graph.get(a)!.push({ to: b, factor: 1 / values[i] });
    graph.get(b)!.push({ to: a, factor: values[i] });
  }
  const amounts = assignAmounts(graph);
  return queries.map(([dividend, divisor]) => {
    const c = amounts.get(dividend);
    const d = amounts.get(divisor);
    return c && d && c.unit === d.unit ? c.value / d.value : -1;
  });
}

function assignAmounts(graph: Map<string, Edge[]>): Map<string, Amount> {
  const amounts = new Map<string, Amount>();
  for (const unit of graph.keys()) {
    if (amounts.has(unit)) continue;
    amounts.set(unit, { value: 1, unit });
    const queue = [unit]; // grows during the loop
    for (const name of queue) {
      const { value } = amounts.get(name)!;
      for (const { to, factor } of graph.get(name)!) {
        if (amounts.has(to)) continue;
        amounts.set(to, { value: value * factor, unit });
        queue.push(to);
      }
    }
  }
  return amounts;
}
