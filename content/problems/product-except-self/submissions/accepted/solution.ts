// A partial product can grow beyond any number before it meets a zero. Math.imul wraps around
// instead, and the results fit into 32 bits.
function productExceptSelf(nums: number[]): number[] {
  const n = nums.length;
  const products = new Array<number>(n);
  let left = 1;
  for (let i = 0; i < n; i++) {
    products[i] = left;
    left = Math.imul(left, nums[i]);
  }
  let right = 1;
  for (let i = n - 1; i >= 0; i--) {
    products[i] = Math.imul(products[i], right);
    right = Math.imul(right, nums[i]);
  }
  return products;
}
