function minEatingSpeed(piles: number[], h: number): number {
  let low = 1;
  let high = piles.reduce((a, b) => Math.max(a, b)); // one hour for each pile
  while (low < high) {
    const speed = Math.floor((low + high) / 2);
    if (hoursNeeded(piles, speed) <= h) {
      high = speed;
    } else {
      low = speed + 1;
    }
  }
  return low;
}

function hoursNeeded(piles: number[], speed: number): number {
  return piles.reduce((hours, pile) => hours + Math.ceil(pile / speed), 0);
}
