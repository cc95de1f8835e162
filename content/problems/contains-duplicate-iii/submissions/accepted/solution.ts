function containsNearbyAlmostDuplicate(
  nums: number[],
  indexDiff: number,
  valueDiff: number,
): boolean {
  const width = valueDiff + 1;
  const buckets = new Map<number, number>();
  for (let i = 0; i < nums.length; i++) {
    const bucket = Math.floor(nums[i] / width);
    const below = buckets.get(bucket - 1) ?? -Infinity;
    const above = buckets.get(bucket + 1) ?? Infinity;
    if (buckets.has(bucket) || nums[i] - below <= valueDiff || above - nums[i] <= valueDiff) {
      return true;
    }
    buckets.set(bucket, nums[i]);
    if (i >= indexDiff) buckets.delete(Math.floor(nums[i - indexDiff] / width));
  }
  return false;
}
