// JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
function topKFrequent(nums: number[], k: number): number[] {
  const counts = new Map<number, number>();
  for (const num of nums) counts.set(num, (counts.get(num) ?? 0) + 1);
  const best = new PriorityQueue<number>((a, b) => counts.get(a)! - counts.get(b)!);
  for (const num of counts.keys()) {
    best.enqueue(num);
    if (best.size() > k) best.dequeue(); // the least frequent one
  }
  return best.toArray();
}
