// A partial product can grow beyond any number before it meets a zero. Math.imul wraps around
// instead, and the results fit into 32 bits.
function productExceptSelf(nums: number[]): number[] {
  const n = nums.length;
  const before = new Array<number>(n).fill(1);
  for (let i = 1; i < n; i++) before[i] = Math.imul(before[i - 1], nums[i - 1]);
  const after = new Array<number>(n).fill(1);
  for (let i = n - 2; i >= 0; i--) after[i] = Math.imul(after[i + 1], nums[i + 1]);
  return before.map((product, i) => Math.imul(product, after[i]));
}
