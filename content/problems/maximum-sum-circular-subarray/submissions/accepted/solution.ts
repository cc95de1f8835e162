function maxSubarraySumCircular(nums: number[]): number {
  let total = 0;
  let maxEnding = 0;
  let minEnding = 0;
  let largest = -Infinity;
  let smallest = Infinity;
  for (const value of nums) {
    total += value;
    maxEnding = Math.max(value, maxEnding + value);
    minEnding = Math.min(value, minEnding + value);
    largest = Math.max(largest, maxEnding);
    smallest = Math.min(smallest, minEnding);
  }
  return smallest === total ? largest : Math.max(largest, total - smallest);
}
