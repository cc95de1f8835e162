function largestRectangleArea(heights: number[]): number {
  let largest = 0;
  const open: number[] = []; // monotonic stack: indices with increasing heights
  for (let bar = 0; bar <= heights.length; bar++) {
    const current = bar < heights.length ? heights[bar] : 0; // the end is a border for all
    while (open.length > 0 && heights[open.at(-1)!] >= current) {
      const height = heights[open.pop()!];
      const left = open.at(-1) ?? -1;
      largest = Math.max(largest, height * (bar - left - 1));
    }
    open.push(bar);
  }
  return largest;
}
