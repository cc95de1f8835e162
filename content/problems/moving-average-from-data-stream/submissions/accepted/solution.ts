class MovingAverage {
  private readonly window: number[] = []; // a circular queue: a new value replaces the oldest
  private readonly size: number;
  private slot = 0;
  private sum = 0;

  constructor(size: number) {
    this.size = size;
  }

  next(val: number): number {
    this.sum += val - (this.window[this.slot] ?? 0);
    this.window[this.slot] = val;
    this.slot = (this.slot + 1) % this.size;
    return this.sum / this.window.length;
  }
}
