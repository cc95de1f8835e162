function minInterval(intervals: number[][], queries: number[]): number[] {
  const size = (interval: number[]) => interval[1] - interval[0] + 1;
  intervals.sort((a, b) => a[0] - b[0]);
  // JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
  const started = new PriorityQueue<number[]>((a, b) => size(a) - size(b));
  const answers = new Map<number, number>();
  let next = 0;
  for (const query of [...queries].sort((a, b) => a - b)) {
    while (next < intervals.length && intervals[next][0] <= query) {
      started.enqueue(intervals[next++]);
    }
    while (!started.isEmpty() && started.front()![1] < query) started.dequeue();
    answers.set(query, started.isEmpty() ? -1 : size(started.front()!));
  }
  return queries.map((query) => answers.get(query)!);
}
