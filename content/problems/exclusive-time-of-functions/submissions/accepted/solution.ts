function exclusiveTime(n: number, logs: string[]): number[] {
  const totals = new Array<number>(n).fill(0);
  const stack: number[] = [];
  let previous = 0;
  for (const log of logs) {
    const [id, event, time] = log.split(":");
    const starts = event === "start";
    const now = Number(time) + (starts ? 0 : 1);
    if (stack.length > 0) totals[stack[stack.length - 1]] += now - previous;
    previous = now;
    if (starts) {
      stack.push(Number(id));
    } else {
      stack.pop();
    }
  }
  return totals;
}
