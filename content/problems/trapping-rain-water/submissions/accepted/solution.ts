function trap(height: number[]): number {
  let water = 0;
  let wall = 0; // highest column passed so far; at least one remaining column is as high
  let left = 0;
  let right = height.length - 1;
  while (left < right) {
    const settled = height[left] < height[right] ? height[left++] : height[right--];
    wall = Math.max(wall, settled);
    water += wall - settled;
  }
  return water;
}
