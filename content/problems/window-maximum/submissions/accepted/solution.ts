function maxSlidingWindow(nums: number[], k: number): number[] {
  const maximums: number[] = [];
  const candidates: number[] = []; // monotonic queue: indices whose values decrease
  let head = 0; // the queue starts here, because shift() can take O(n)
  for (let i = 0; i < nums.length; i++) {
    while (candidates.length > head && nums[candidates.at(-1)!] <= nums[i]) {
      candidates.pop(); // it's no larger, and leaves the window earlier
    }
    candidates.push(i);
    if (candidates[head] === i - k) head++;
    if (i >= k - 1) maximums.push(nums[candidates[head]]);
  }
  return maximums;
}
