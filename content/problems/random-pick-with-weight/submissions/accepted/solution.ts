class Solution {
  private readonly prefixSums: number[] = [];
  private total = 0;

  constructor(w: number[]) {
    for (const weight of w) {
      this.total += weight;
      this.prefixSums.push(this.total);
    }
  }

  pickIndex(): number {
    const ticket = Math.floor(Math.random() * this.total);
    // Find the first prefix sum that's greater than the ticket.
    let low = 0;
    let high = this.prefixSums.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.prefixSums[middle] > ticket) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}
