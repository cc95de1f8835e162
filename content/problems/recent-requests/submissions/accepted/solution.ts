class RecentRequests {
  private readonly window: number;
  private times: number[] = []; // from `head` on: requests in the window, oldest first
  private head = 0;

  constructor(window: number) {
    this.window = window;
  }

  ping(time: number): number {
    this.times.push(time);
    while (time - this.times[this.head] >= this.window) this.head++;
    // Drop the expired requests in bulk, because shift() can take O(n).
    if (2 * this.head > this.times.length) {
      this.times = this.times.slice(this.head);
      this.head = 0;
    }
    return this.times.length - this.head;
  }
}
