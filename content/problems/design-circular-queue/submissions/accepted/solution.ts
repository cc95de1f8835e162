class MyCircularQueue {
  private readonly slots: number[];
  private head = 0;
  private size = 0;

  constructor(k: number) {
    this.slots = new Array<number>(k).fill(0);
  }

  enQueue(value: number): boolean {
    if (this.isFull()) return false;
    this.slots[(this.head + this.size) % this.slots.length] = value;
    this.size++;
    return true;
  }

  deQueue(): boolean {
    if (this.isEmpty()) return false;
    this.head = (this.head + 1) % this.slots.length;
    this.size--;
    return true;
  }

  front(): number {
    return this.isEmpty() ? -1 : this.slots[this.head];
  }

  rear(): number {
    return this.isEmpty() ? -1 : this.slots[(this.head + this.size - 1) % this.slots.length];
  }

  isEmpty(): boolean {
    return this.size === 0;
  }

  isFull(): boolean {
    return this.size === this.slots.length;
  }
}
