function totalFruit(fruits: number[]): number {
  const counts = new Map<number, number>();
  let longest = 0;
  let left = 0;
  for (let right = 0; right < fruits.length; right++) {
    counts.set(fruits[right], (counts.get(fruits[right]) ?? 0) + 1);
    while (counts.size > 2) {
      const dropped = fruits[left++];
      counts.set(dropped, counts.get(dropped)! - 1);
      if (counts.get(dropped) === 0) counts.delete(dropped);
    }
    longest = Math.max(longest, right - left + 1);
  }
  return longest;
}
