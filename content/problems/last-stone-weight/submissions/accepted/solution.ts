function lastStoneWeight(stones: number[]): number {
  // JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
  const heaviestFirst = new PriorityQueue<number>((a, b) => b - a);
  for (const stone of stones) heaviestFirst.enqueue(stone);
  while (heaviestFirst.size() > 1) {
    // If both break, this adds a stone of weight 0, which changes nothing.
    heaviestFirst.enqueue(heaviestFirst.dequeue()! - heaviestFirst.dequeue()!);
  }
  return heaviestFirst.front()!;
}
