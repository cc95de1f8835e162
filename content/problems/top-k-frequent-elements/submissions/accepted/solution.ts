function topKFrequent(nums: number[], k: number): number[] {
  const counts = new Map<number, number>();
  for (const num of nums) counts.set(num, (counts.get(num) ?? 0) + 1);
  const buckets = Array.from({ length: nums.length + 1 }, (): number[] => []);
  for (const [num, count] of counts) buckets[count].push(num);
  return buckets.reverse().flat().slice(0, k);
}
