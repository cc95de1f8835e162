function threeSum(nums: number[]): number[][] {
  nums.sort((a, b) => a - b); // without a comparator, numbers sort as text
  const triples: number[][] = [];
  for (let first = 0; first < nums.length; first++) {
    if (first > 0 && nums[first] === nums[first - 1]) continue;
    let low = first + 1;
    let high = nums.length - 1;
    while (low < high) {
      const sum = nums[first] + nums[low] + nums[high];
      if (sum > 0) {
        high--;
        continue;
      }
      if (sum === 0) triples.push([nums[first], nums[low], nums[high]]);
      const used = nums[low];
      while (low < high && nums[low] === used) low++;
    }
  }
  return triples;
}
