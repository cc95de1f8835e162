// Each frame stores the minimum of all values up to it.
type Frame = { val: number; minimum: number };

class MinStack {
  private readonly frames: Frame[] = [];

  push(val: number): void {
    const minimum = this.frames.length === 0 ? val : Math.min(val, this.getMin());
    this.frames.push({ val, minimum });
  }

  pop(): void {
    this.frames.pop();
  }

  top(): number {
    return this.frames.at(-1)!.val;
  }

  getMin(): number {
    return this.frames.at(-1)!.minimum;
  }
}
