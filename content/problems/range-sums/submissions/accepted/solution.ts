class NumArray {
  private readonly prefix = [0]; // prefix[i] is the sum of the first i values

  constructor(nums: number[]) {
    for (let i = 0; i < nums.length; i++) this.prefix.push(this.prefix[i] + nums[i]);
  }

  sumRange(left: number, right: number): number {
    return this.prefix[right + 1] - this.prefix[left];
  }
}
