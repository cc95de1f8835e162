function fewestBatches(sizes: number[], limit: number): number {
  let batches = 1;
  let used = 0;
  for (const size of sizes) {
    if (used + size > limit) {
      batches++;
      used = 0;
    }
    used += size;
  }
  return batches;
}
