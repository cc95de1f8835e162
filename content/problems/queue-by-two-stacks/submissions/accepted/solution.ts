// The front of the queue is the top of `outgoing`, and its end is the top of `incoming`.
class StackQueue {
  private readonly incoming: number[] = [];
  private readonly outgoing: number[] = [];

  enqueue(value: number): void {
    this.incoming.push(value);
  }

  dequeue(): number {
    this.refill();
    return this.outgoing.pop() ?? -1;
  }

  peek(): number {
    this.refill();
    return this.outgoing.at(-1) ?? -1;
  }

  size(): number {
    return this.incoming.length + this.outgoing.length;
  }

  private refill(): void {
    if (this.outgoing.length > 0) return;
    while (this.incoming.length > 0) this.outgoing.push(this.incoming.pop()!);
  }
}
