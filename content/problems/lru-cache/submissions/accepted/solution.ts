const MISSING = -1;

// A node of a circular doubly linked list.
class Entry {
  readonly key: number;
  value: number;
  older: Entry = this;
  newer: Entry = this;

  constructor(key: number, value: number) {
    this.key = key;
    this.value = value;
  }
}

class LRUCache {
  private readonly capacity: number;
  private readonly entries = new Map<number, Entry>();
  // The dummy node: ring.newer is the oldest entry, ring.older the newest.
  private readonly ring = new Entry(MISSING, MISSING);

  constructor(capacity: number) {
    this.capacity = capacity;
  }

  get(key: number): number {
    const entry = this.entries.get(key);
    if (!entry) return MISSING;
    this.unlink(entry);
    this.linkAsNewest(entry);
    return entry.value;
  }

  put(key: number, value: number): void {
    let entry = this.entries.get(key);
    if (entry) {
      entry.value = value;
      this.unlink(entry);
    } else {
      if (this.entries.size === this.capacity) this.evictOldest();
      entry = new Entry(key, value);
      this.entries.set(key, entry);
    }
    this.linkAsNewest(entry);
  }

  private evictOldest(): void {
    const oldest = this.ring.newer;
    this.unlink(oldest);
    this.entries.delete(oldest.key);
  }

  private unlink(entry: Entry): void {
    entry.older.newer = entry.newer;
    entry.newer.older = entry.older;
  }

  private linkAsNewest(entry: Entry): void {
    entry.older = this.ring.older;
    entry.newer = this.ring;
    this.ring.older.newer = entry;
    this.ring.older = entry;
  }
}
