const WINDOW_SECONDS = 300;

class HitCounter {
  // Hits by timestamp. A Map iterates in insertion order, so it serves as the queue.
  private readonly buckets = new Map<number, number>();
  private total = 0;

  hit(timestamp: number): void {
    this.expire(timestamp); // bounds the memory even if nobody calls getHits
    this.buckets.set(timestamp, (this.buckets.get(timestamp) ?? 0) + 1);
    this.total++;
  }

  getHits(timestamp: number): number {
    this.expire(timestamp);
    return this.total;
  }

  private expire(now: number): void {
    for (const [timestamp, hits] of this.buckets) {
      if (now - timestamp < WINDOW_SECONDS) break;
      this.total -= hits;
      this.buckets.delete(timestamp);
    }
  }
}
