// A partial product can grow beyond any number before it meets a zero. Math.imul wraps around
// instead, and the results fit into 32 bits.
function productExceptSelf(nums: number[]): number[] {
  const products = new Array<number>(nums.length).fill(1);
  for (let i = 0; i < nums.length; i++) {
    for (let j = 0; j < nums.length; j++) {
      if (j !== i) products[i] = Math.imul(products[i], nums[j]);
    }
  }
  return products;
}
