function finishTime(durations: number[], k: number): number {
  // JavaScript has no heap of its own. PriorityQueue is from datastructures-js.
  const freeAt = new PriorityQueue<number>((a, b) => a - b);
  for (let i = 0; i < k; i++) freeAt.enqueue(0);
  let latest = 0;
  for (const duration of durations) {
    const end = freeAt.dequeue()! + duration;
    freeAt.enqueue(end);
    latest = Math.max(latest, end);
  }
  return latest;
}
