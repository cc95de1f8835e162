function sortTransformedArray(nums: number[], a: number, b: number, c: number): number[] {
  const values = nums.map((x) => a * x * x + b * x + c);
  const pick = a > 0 ? Math.max : Math.min; // the extreme that's always at one of the ends
  const result: number[] = [];
  let left = 0;
  let right = nums.length - 1;
  while (left <= right) {
    const taken = pick(values[left], values[right]);
    result.push(taken);
    if (taken === values[left]) left++;
    else right--;
  }
  return a > 0 ? result.reverse() : result;
}
