type Cursor = { values: number[]; index: number };

class ZigzagIterator {
  private readonly turns: Cursor[] = []; // at most two, so shift() is cheap

  constructor(v1: number[], v2: number[]) {
    this.enqueue(v1, 0);
    this.enqueue(v2, 0);
  }

  next(): number {
    const { values, index } = this.turns.shift()!;
    this.enqueue(values, index + 1);
    return values[index];
  }

  hasNext(): boolean {
    return this.turns.length > 0;
  }

  private enqueue(values: number[], index: number): void {
    if (index < values.length) this.turns.push({ values, index });
  }
}
