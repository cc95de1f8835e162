type Entry = { word: string; count: number };

// The reverse of the required order, so that the heap removes the worst word.
function worstFirst(a: Entry, b: Entry): number {
  return a.count - b.count || (a.word > b.word ? -1 : 1);
}

function topKFrequent(words: string[], k: number): string[] {
  const counts = new Map<string, number>();
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
  // JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
  const best = new PriorityQueue<Entry>(worstFirst);
  for (const [word, count] of counts) {
    best.enqueue({ word, count });
    if (best.size() > k) best.dequeue();
  }
  const answer: string[] = [];
  while (!best.isEmpty()) answer.push(best.dequeue()!.word);
  return answer.reverse();
}
