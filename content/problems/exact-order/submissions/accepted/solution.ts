function canFill(packs: number[], order: number): boolean {
  const reachable = new Array<boolean>(order + 1).fill(false);
  reachable[0] = true;
  for (const size of packs) {
    for (let total = size; total <= order; total++) { // upward: reuse the size
      reachable[total] = reachable[total] || reachable[total - size];
    }
  }
  return reachable[order];
}
