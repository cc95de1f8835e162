function countPiles(boxes: number, limit: number): number {
  const memo = new Map<number, number>();

  function piles(size: number): number {
    if (size <= limit) return 1;
    const stored = memo.get(size);
    if (stored !== undefined) return stored;
    const third = Math.ceil(size / 3);
    const answer = piles(third) + piles(size - third);
    memo.set(size, answer);
    return answer;
  }

  return piles(boxes);
}
