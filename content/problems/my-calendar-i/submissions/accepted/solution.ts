// JavaScript has no ordered map. Sorted arrays are as quick to search, but an insert takes O(n).
class MyCalendar {
  private readonly starts: number[] = [];
  private readonly ends: number[] = [];

  book(startTime: number, endTime: number): boolean {
    // Count the events that start before endTime.
    let low = 0;
    let high = this.starts.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.starts[middle] < endTime) low = middle + 1;
      else high = middle;
    }
    if (low > 0 && this.ends[low - 1] > startTime) return false;
    this.starts.splice(low, 0, startTime);
    this.ends.splice(low, 0, endTime);
    return true;
  }
}
