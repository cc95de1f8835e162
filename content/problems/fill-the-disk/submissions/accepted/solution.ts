function fillDisk(sizes: number[], capacity: number): number {
  const best = new Array<number>(capacity + 1).fill(0); // best[room]: the largest total that fits
  for (const size of sizes) {
    for (let room = capacity; room >= size; room--) { // downward: each file once
      best[room] = Math.max(best[room], size + best[room - size]);
    }
  }
  return best[capacity];
}
