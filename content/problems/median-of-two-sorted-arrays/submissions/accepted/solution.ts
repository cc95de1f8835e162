function findMedianSortedArrays(nums1: number[], nums2: number[]): number {
  if (nums1.length > nums2.length) return findMedianSortedArrays(nums2, nums1);
  const total = nums1.length + nums2.length;
  const half = total >> 1;
  let low = 0;
  let high = nums1.length;
  while (low < high) {
    const i = (low + high) >> 1;
    if (nums1[i] < nums2[half - i - 1]) low = i + 1;
    else high = i;
  }
  // Continue the arrays with infinity in both directions.
  const upper = Math.min(nums1[low] ?? Infinity, nums2[half - low] ?? Infinity);
  const lower = Math.max(nums1[low - 1] ?? -Infinity, nums2[half - low - 1] ?? -Infinity);
  return total % 2 === 1 ? upper : (lower + upper) / 2;
}
