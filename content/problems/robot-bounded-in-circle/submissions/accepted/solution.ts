function isRobotBounded(instructions: string): boolean {
  const steps = [0, 0, 0, 0]; // north, east, south, west
  let heading = 0;
  for (const instruction of instructions) {
    if (instruction === "R") heading = (heading + 1) % 4;
    else if (instruction === "L") heading = (heading + 3) % 4;
    else steps[heading]++;
  }
  const isAtOrigin = steps[0] === steps[2] && steps[1] === steps[3];
  return isAtOrigin || heading !== 0;
}
