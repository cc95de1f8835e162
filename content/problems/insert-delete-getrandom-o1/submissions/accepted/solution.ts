class RandomizedSet {
  private readonly values: number[] = [];
  private readonly indices = new Map<number, number>();

  insert(val: number): boolean {
    if (this.indices.has(val)) return false;
    this.indices.set(val, this.values.length);
    this.values.push(val);
    return true;
  }

  remove(val: number): boolean {
    const gap = this.indices.get(val);
    if (gap === undefined) return false;
    const last = this.values.at(-1)!;
    this.values[gap] = last;
    this.indices.set(last, gap);
    // Delete only now, because val itself may be the last value.
    this.values.pop();
    this.indices.delete(val);
    return true;
  }

  getRandom(): number {
    return this.values[Math.floor(Math.random() * this.values.length)];
  }
}
