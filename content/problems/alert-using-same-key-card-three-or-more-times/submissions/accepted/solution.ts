function alertNames(keyName: string[], keyTime: string[]): string[] {
  const swipes = new Map<string, number[]>();
  for (const [i, name] of keyName.entries()) {
    const [hours, minutes] = keyTime[i].split(":").map(Number);
    if (!swipes.has(name)) swipes.set(name, []);
    swipes.get(name)!.push(hours * 60 + minutes);
  }
  return [...swipes.keys()].filter((name) => hasBurst(swipes.get(name)!)).sort();
}

function hasBurst(times: number[]): boolean {
  times.sort((a, b) => a - b);
  return times.some((time, i) => i >= 2 && time - times[i - 2] <= 60);
}
