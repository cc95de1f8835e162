class LFUCache {
  private readonly capacity: number;
  private readonly values = new Map<number, number>();
  private readonly counts = new Map<number, number>();
  private readonly buckets = new Map<number, Set<number>>(); // by count, oldest first
  private minCount = 0;

  constructor(capacity: number) {
    this.capacity = capacity;
  }

  get(key: number): number {
    if (!this.values.has(key)) return -1;
    this.promote(key);
    return this.values.get(key)!;
  }

  put(key: number, value: number): void {
    if (this.values.has(key)) {
      this.promote(key);
    } else {
      if (this.values.size === this.capacity) {
        const [victim] = this.buckets.get(this.minCount)!;
        this.unlink(victim);
        this.values.delete(victim);
        this.counts.delete(victim);
      }
      this.link(key, 1);
      this.minCount = 1;
    }
    this.values.set(key, value);
  }

  private promote(key: number): void {
    this.unlink(key);
    this.link(key, this.counts.get(key)! + 1);
    if (!this.buckets.has(this.minCount)) this.minCount++;
  }

  private link(key: number, count: number): void {
    this.counts.set(key, count);
    if (!this.buckets.has(count)) this.buckets.set(count, new Set());
    this.buckets.get(count)!.add(key);
  }

  private unlink(key: number): void {
    const count = this.counts.get(key)!;
    const bucket = this.buckets.get(count)!;
    bucket.delete(key);
    if (bucket.size === 0) this.buckets.delete(count);
  }
}
