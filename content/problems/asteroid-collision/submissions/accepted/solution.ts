function asteroidCollision(asteroids: number[]): number[] {
  const survivors: number[] = []; // a stack: the rightmost one is on top
  for (const asteroid of asteroids) {
    let survives = true;
    while (survives && asteroid < 0 && survivors.length > 0 && survivors.at(-1)! > 0) {
      const size = survivors.at(-1)!;
      survives = size < -asteroid;
      if (size <= -asteroid) survivors.pop();
    }
    if (survives) survivors.push(asteroid);
  }
  return survivors;
}
