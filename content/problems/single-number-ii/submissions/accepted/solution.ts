function singleNumber(nums: number[]): number {
  let single = 0;
  for (let bit = 1; bit !== 0; bit <<= 1) {
    let count = 0;
    for (const value of nums) {
      if ((value & bit) !== 0) count++;
    }
    if (count % 3 === 1) single |= bit;
  }
  return single;
}
