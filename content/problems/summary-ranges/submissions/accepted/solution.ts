function summaryRanges(nums: number[]): string[] {
  const ranges: string[] = [];
  let start = 0;
  for (let end = 0; end < nums.length; end++) {
    if (end === nums.length - 1 || nums[end] + 1 !== nums[end + 1]) {
      ranges.push(start === end ? `${nums[start]}` : `${nums[start]}->${nums[end]}`);
      start = end + 1;
    }
  }
  return ranges;
}
