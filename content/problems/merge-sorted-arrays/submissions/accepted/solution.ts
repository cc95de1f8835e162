function merge(nums1: number[], m: number, nums2: number[], n: number): void {
  let i = m; // values left in nums1 and in nums2
  let j = n;
  while (j > 0) {
    if (i > 0 && nums1[i - 1] > nums2[j - 1]) {
      i--;
      nums1[i + j] = nums1[i];
    } else {
      j--;
      nums1[i + j] = nums2[j];
    }
  }
}
