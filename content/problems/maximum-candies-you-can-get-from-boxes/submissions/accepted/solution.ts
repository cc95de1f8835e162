function maxCandies(
  status: number[],
  candies: number[],
  keys: number[][],
  containedBoxes: number[][],
  initialBoxes: number[],
): number {
  const found = new Array<boolean>(status.length).fill(false);
  const ready: number[] = [];

  function pickUp(boxes: number[]): void {
    for (const box of boxes) {
      found[box] = true;
      if (status[box] === 1) ready.push(box);
    }
  }

  pickUp(initialBoxes);
  let total = 0;
  // The loop also visits the boxes that are added on the way.
  for (const box of ready) {
    total += candies[box];
    for (const key of keys[box]) {
      if (found[key] && status[key] === 0) ready.push(key);
      status[key] = 1;
    }
    pickUp(containedBoxes[box]);
  }
  return total;
}
