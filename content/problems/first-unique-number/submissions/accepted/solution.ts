class FirstUnique {
  private readonly counts = new Map<number, number>();
  private readonly candidates: number[] = []; // a queue that starts at `head`
  private head = 0;

  constructor(nums: number[]) {
    for (const value of nums) this.add(value);
  }

  showFirstUnique(): number {
    while (this.head < this.candidates.length) {
      const value = this.candidates[this.head];
      if (this.counts.get(value) === 1) return value;
      this.head++;
    }
    return -1;
  }

  add(value: number): void {
    this.counts.set(value, (this.counts.get(value) ?? 0) + 1);
    this.candidates.push(value);
  }
}
