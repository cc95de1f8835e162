function containerMostWater(heights: number[]): number {
  let most = 0;
  let left = 0;
  let right = heights.length - 1;
  while (left < right) {
    most = Math.max(most, Math.min(heights[left], heights[right]) * (right - left));
    if (heights[left] < heights[right]) {
      left++; // no narrower pair with this wall can hold more
    } else {
      right--;
    }
  }
  return most;
}
