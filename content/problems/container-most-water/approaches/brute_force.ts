function maxArea(height: number[]): number {
  let most = 0;
  for (let right = 0; right < height.length; right++) {
    for (let left = 0; left < right; left++) {
      const lower = Math.min(height[left], height[right]);
      most = Math.max(most, lower * (right - left));
    }
  }
  return most;
}
