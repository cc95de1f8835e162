function findKthLargest(nums: number[], k: number): number {
  const index = k - 1;
  let low = 0; // invariant: the answer is between low (inclusive) and high (exclusive)
  let high = nums.length;
  while (true) {
    const pivot = nums[low + Math.floor(Math.random() * (high - low))];
    let larger = low; // everything before this index is larger than the pivot
    let smaller = high; // everything from this index on is smaller than the pivot
    for (let i = low; i < smaller; ) {
      if (nums[i] > pivot) {
        swap(nums, i++, larger++);
      } else if (nums[i] < pivot) {
        swap(nums, i, --smaller);
      } else {
        i++;
      }
    }
    if (index < larger) {
      high = larger;
    } else if (index < smaller) {
      return pivot;
    } else {
      low = smaller;
    }
  }
}

function swap(nums: number[], i: number, j: number): void {
  [nums[i], nums[j]] = [nums[j], nums[i]];
}
