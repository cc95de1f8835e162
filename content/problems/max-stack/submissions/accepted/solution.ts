type Entry = { value: number; id: number };

class MaxStack {
  private readonly stack: Entry[] = [];
  // JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
  private readonly heap = new PriorityQueue<Entry>((a, b) => b.value - a.value || b.id - a.id);
  private readonly removed = new Set<number>();
  private nextId = 0;

  push(x: number): void {
    const entry = { value: x, id: this.nextId++ };
    this.stack.push(entry);
    this.heap.enqueue(entry);
  }

  pop(): number {
    return this.remove(this.stack.at(-1)!);
  }

  top(): number {
    return this.stack.at(-1)!.value;
  }

  peekMax(): number {
    return this.heap.front()!.value;
  }

  popMax(): number {
    return this.remove(this.heap.front()!);
  }

  private remove(entry: Entry): number {
    this.removed.add(entry.id);
    while (this.stack.length > 0 && this.removed.has(this.stack.at(-1)!.id)) this.stack.pop();
    while (!this.heap.isEmpty() && this.removed.has(this.heap.front()!.id)) this.heap.dequeue();
    return entry.value;
  }
}
