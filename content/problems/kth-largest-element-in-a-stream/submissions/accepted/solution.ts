class KthLargest {
  private readonly k: number;
  // JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
  private readonly largest = new PriorityQueue<number>((a, b) => a - b); // the smallest on top

  constructor(k: number, nums: number[]) {
    this.k = k;
    for (const num of nums) this.add(num);
  }

  add(val: number): number {
    this.largest.enqueue(val);
    if (this.largest.size() > this.k) this.largest.dequeue();
    return this.largest.front()!;
  }
}
