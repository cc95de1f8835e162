function smallestSpread(ratings: number[], k: number): number {
  ratings.sort((a, b) => a - b);
  let best = Infinity;
  for (let i = 0; i + k <= ratings.length; i++) {
    best = Math.min(best, ratings[i + k - 1] - ratings[i]);
  }
  return best;
}
