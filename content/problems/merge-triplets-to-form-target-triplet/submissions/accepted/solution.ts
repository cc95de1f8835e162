function mergeTriplets(triplets: number[][], target: number[]): boolean {
  const merged = [0, 0, 0];
  for (const triplet of triplets) {
    if (triplet.every((value, i) => value <= target[i])) {
      for (let i = 0; i < 3; i++) merged[i] = Math.max(merged[i], triplet[i]);
    }
  }
  return merged.every((value, i) => value === target[i]);
}
