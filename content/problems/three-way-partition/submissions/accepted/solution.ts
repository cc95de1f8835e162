function partition(nums: number[], pivot: number): void {
  let smaller = 0; // everything before this index is smaller than the pivot
  let next = 0; // everything from smaller up to this index equals the pivot
  let larger = nums.length; // everything from this index on is larger than the pivot
  while (next < larger) {
    if (nums[next] < pivot) swap(nums, smaller++, next++);
    else if (nums[next] > pivot) swap(nums, next, --larger); // stay: the new number is unchecked
    else next++;
  }
}

function swap(nums: number[], i: number, j: number): void {
  [nums[i], nums[j]] = [nums[j], nums[i]];
}
