class MedianFinder {
  private sorted: number[] = [];

  addNum(num: number): void {
    // Binary search for the first larger number.
    let low = 0;
    let high = this.sorted.length;
    while (low < high) {
      const mid = (low + high) >>> 1;
      if (this.sorted[mid] <= num) {
        low = mid + 1;
      } else {
        high = mid;
      }
    }
    this.sorted.splice(low, 0, num);
  }

  findMedian(): number {
    const n = this.sorted.length;
    // If n is odd, both indices are the same.
    return (this.sorted[Math.floor((n - 1) / 2)] + this.sorted[Math.floor(n / 2)]) / 2;
  }
}
