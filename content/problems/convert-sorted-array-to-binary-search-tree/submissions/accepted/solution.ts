function sortedArrayToBST(nums: number[]): TreeNode | null {
  // Builds a tree from the numbers at the indices from `first` to `last`.
  function build(first: number, last: number): TreeNode | null {
    if (first > last) return null;
    const middle = Math.floor((first + last) / 2);
    return new TreeNode(nums[middle], build(first, middle - 1), build(middle + 1, last));
  }

  return build(0, nums.length - 1);
}
