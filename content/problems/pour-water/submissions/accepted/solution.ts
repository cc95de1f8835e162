function pourWater(heights: number[], volume: number, k: number): number[] {
  const left = new Slope(heights, k, -1);
  const right = new Slope(heights, k, 1);
  for (let drop = 0; drop < volume; drop++) {
    if (!left.settle() && !right.settle()) {
      heights[k]++;
      left.addStepAfter(k);
      right.addStepAfter(k);
    }
  }
  return heights;
}

class Slope {
  private readonly heights: number[];
  private readonly direction: number;
  private readonly steps: number[] = [];
  private end: number; // the farthest column that a drop can reach

  constructor(heights: number[], k: number, direction: number) {
    this.heights = heights;
    this.direction = direction;
    this.end = k;
  }

  settle(): boolean {
    this.extend();
    const column = this.steps.at(-1);
    if (column === undefined) return false;
    this.heights[column]++;
    if (this.heights[column] === this.heights[column - this.direction]) this.steps.pop();
    this.addStepAfter(column);
    return true;
  }

  addStepAfter(column: number): void {
    if (column !== this.end) this.steps.push(column + this.direction);
  }

  private extend(): void {
    const { heights, direction } = this;
    let next = this.end + direction;
    while (next >= 0 && next < heights.length && heights[next] <= heights[this.end]) {
      if (heights[next] < heights[this.end]) this.steps.push(next);
      this.end = next;
      next += direction;
    }
  }
}
