function topKFrequent(nums: number[], k: number): number[] {
  const counts = new Map<number, number>();
  for (const num of new Set(nums)) {
    counts.set(num, nums.filter((other) => other === num).length); // a full scan for each value
  }
  const top: number[] = [];
  while (top.length < k) {
    let best = 0;
    let bestCount = 0;
    for (const [num, count] of counts) {
      if (count > bestCount) {
        best = num;
        bestCount = count;
      }
    }
    top.push(best);
    counts.delete(best);
  }
  return top;
}
