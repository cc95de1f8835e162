function sortColors(nums: number[]): void {
  let low = 0; // everything before this index is 0
  let next = 0; // everything from low up to this index is 1
  let high = nums.length; // everything from this index on is 2
  while (next < high) {
    if (nums[next] === 0) swap(nums, low++, next++);
    else if (nums[next] === 2) swap(nums, next, --high); // stay: the new value is unchecked
    else next++;
  }
}

function swap(nums: number[], i: number, j: number): void {
  [nums[i], nums[j]] = [nums[j], nums[i]];
}
