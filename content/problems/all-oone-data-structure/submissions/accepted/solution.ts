class Bucket {
  readonly count: number;
  readonly keys = new Set<string>();
  previous: Bucket = this;
  next: Bucket = this;

  constructor(count: number) {
    this.count = count;
  }
}

class AllOne {
  private readonly sentinel = new Bucket(0); // starts a circular list, sorted by count
  private readonly buckets = new Map<string, Bucket>();

  inc(key: string): void {
    const current = this.buckets.get(key) ?? this.sentinel;
    if (current.next.count !== current.count + 1) {
      this.insertAfter(current, current.count + 1);
    }
    this.move(key, current, current.next);
  }

  dec(key: string): void {
    const current = this.buckets.get(key)!;
    if (current.previous.count !== current.count - 1) {
      this.insertAfter(current.previous, current.count - 1);
    }
    this.move(key, current, current.previous);
  }

  getMaxKey(): string {
    return this.anyKey(this.sentinel.previous);
  }

  getMinKey(): string {
    return this.anyKey(this.sentinel.next);
  }

  private anyKey(bucket: Bucket): string {
    return bucket.keys.values().next().value ?? "";
  }

  private insertAfter(before: Bucket, count: number): void {
    const bucket = new Bucket(count);
    bucket.previous = before;
    bucket.next = before.next;
    before.next.previous = bucket;
    before.next = bucket;
  }

  private move(key: string, from: Bucket, to: Bucket): void {
    if (to.count === 0) {
      this.buckets.delete(key);
    } else {
      this.buckets.set(key, to);
      to.keys.add(key);
    }
    from.keys.delete(key);
    if (from !== this.sentinel && from.keys.size === 0) {
      from.previous.next = from.next;
      from.next.previous = from.previous;
    }
  }
}
