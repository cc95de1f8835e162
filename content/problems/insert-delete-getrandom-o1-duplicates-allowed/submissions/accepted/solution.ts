class RandomizedCollection {
  private readonly values: number[] = [];
  private readonly indices = new Map<number, Set<number>>();

  insert(val: number): boolean {
    const isNew = !this.indices.has(val);
    if (isNew) this.indices.set(val, new Set());
    this.indices.get(val)!.add(this.values.length);
    this.values.push(val);
    return isNew;
  }

  remove(val: number): boolean {
    const copies = this.indices.get(val);
    if (!copies) return false;
    const [gap] = copies;
    copies.delete(gap);
    const last = this.values.at(-1)!;
    this.values[gap] = last;
    this.values.pop();
    // Add before removing, because the gap may be the last index.
    this.indices.get(last)!.add(gap);
    this.indices.get(last)!.delete(this.values.length);
    if (copies.size === 0) this.indices.delete(val);
    return true;
  }

  getRandom(): number {
    return this.values[Math.floor(Math.random() * this.values.length)];
  }
}
