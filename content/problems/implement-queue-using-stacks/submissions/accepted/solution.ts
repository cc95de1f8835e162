// The front of the queue is the top of `outgoing`, and its end is the top of `incoming`.
class MyQueue {
  private readonly incoming: number[] = [];
  private readonly outgoing: number[] = [];

  push(x: number): void {
    this.incoming.push(x);
  }

  pop(): number {
    this.refill();
    return this.outgoing.pop()!;
  }

  peek(): number {
    this.refill();
    return this.outgoing.at(-1)!;
  }

  empty(): boolean {
    return this.incoming.length === 0 && this.outgoing.length === 0;
  }

  private refill(): void {
    if (this.outgoing.length > 0) return;
    while (this.incoming.length > 0) this.outgoing.push(this.incoming.pop()!);
  }
}
