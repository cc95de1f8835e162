type Write = { snapId: number; value: number };

class SnapshotArray {
  private readonly histories = new Map<number, Write[]>(); // oldest write first
  private nextId = 0;

  constructor(length: number) {}

  set(index: number, val: number): void {
    if (!this.histories.has(index)) this.histories.set(index, []);
    this.histories.get(index)!.push({ snapId: this.nextId, value: val });
  }

  snap(): number {
    return this.nextId++;
  }

  get(index: number, snapId: number): number {
    const history = this.histories.get(index) ?? [];
    // Find the first write after the snapshot.
    let low = 0;
    let high = history.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (history[middle].snapId <= snapId) low = middle + 1;
      else high = middle;
    }
    return low === 0 ? 0 : history[low - 1].value;
  }
}
