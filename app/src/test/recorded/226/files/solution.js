var twoSum = function (nums, target) {
  const seen = new Map();
  for (const index of _.range(nums.length)) {
    if (seen.has(target - nums[index])) {
      return [seen.get(target - nums[index]), index];
    }
    seen.set(nums[index], index);
  }
};
