// JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
class MedianFinder {
  // `lower` has as many numbers as `upper`, or one more.
  private lower = new PriorityQueue<number>((a, b) => b - a);
  private upper = new PriorityQueue<number>((a, b) => a - b);

  addNum(num: number): void {
    this.lower.enqueue(num);
    this.upper.enqueue(this.lower.dequeue());
    if (this.upper.size() > this.lower.size()) this.lower.enqueue(this.upper.dequeue());
  }

  findMedian(): number {
    if (this.lower.size() > this.upper.size()) return this.lower.front();
    return (this.lower.front() + this.upper.front()) / 2;
  }
}
