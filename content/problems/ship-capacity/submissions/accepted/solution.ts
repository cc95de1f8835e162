function shipWithinDays(weights: number[], days: number): number {
  let low = weights.reduce((a, b) => Math.max(a, b)); // the heaviest package has to fit
  let high = weights.reduce((a, b) => a + b);
  while (low < high) {
    const capacity = Math.floor((low + high) / 2);
    if (daysNeeded(weights, capacity) <= days) high = capacity;
    else low = capacity + 1;
  }
  return low;
}

function daysNeeded(weights: number[], capacity: number): number {
  let days = 1;
  let load = 0;
  for (const weight of weights) {
    if (load + weight > capacity) {
      days++;
      load = 0;
    }
    load += weight;
  }
  return days;
}
