type Version = { timestamp: number; value: string };

class TimeMap {
  private readonly histories = new Map<string, Version[]>(); // oldest version first

  set(key: string, value: string, timestamp: number): void {
    if (!this.histories.has(key)) this.histories.set(key, []);
    this.histories.get(key)!.push({ timestamp, value });
  }

  get(key: string, timestamp: number): string {
    const history = this.histories.get(key) ?? [];
    let low = 0; // invariant: everything before low is at or before this time
    let high = history.length; // everything from high on is after it
    while (low < high) {
      const middle = (low + high) >> 1;
      if (history[middle].timestamp <= timestamp) low = middle + 1;
      else high = middle;
    }
    return low === 0 ? "" : history[low - 1].value;
  }
}
