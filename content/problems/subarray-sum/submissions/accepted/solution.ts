function subarraySum(nums: number[], k: number): number {
  const totals = new Map<number, number>(); // how often each prefix sum has occurred
  totals.set(0, 1); // the empty prefix
  let total = 0;
  let count = 0;
  for (const num of nums) {
    total += num;
    count += totals.get(total - k) ?? 0;
    totals.set(total, (totals.get(total) ?? 0) + 1);
  }
  return count;
}
