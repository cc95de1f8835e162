function canCompleteCircuit(gas: number[], cost: number[]): number {
  let total = 0;
  let tank = 0;
  let start = 0;
  for (let i = 0; i < gas.length; i++) {
    const change = gas[i] - cost[i];
    total += change;
    tank += change;
    if (tank < 0) {
      start = i + 1; // no station up to here can be the start
      tank = 0;
    }
  }
  return total < 0 ? -1 : start;
}
