function permute(nums: number[]): number[][] {
  const permutations: number[][] = [];
  const order = [...nums];

  // The numbers before `position` are chosen, and the others are still available.
  function fill(position: number): void {
    if (position === order.length) {
      permutations.push([...order]); // copy it, because order keeps changing
    }
    for (let i = position; i < order.length; i++) {
      [order[position], order[i]] = [order[i], order[position]];
      fill(position + 1);
      [order[position], order[i]] = [order[i], order[position]];
    }
  }

  fill(0);
  return permutations;
}
