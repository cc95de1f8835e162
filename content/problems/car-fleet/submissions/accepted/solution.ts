function carFleet(target: number, position: number[], speed: number[]): number {
  const fromTheFront = [...position.keys()].sort((a, b) => position[b] - position[a]);
  let fleets = 0;
  let latest = 0;
  for (const car of fromTheFront) {
    const hours = (target - position[car]) / speed[car];
    if (hours > latest) {
      fleets++;
      latest = hours;
    }
  }
  return fleets;
}
