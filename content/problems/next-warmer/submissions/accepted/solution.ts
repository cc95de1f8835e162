function dailyTemperatures(temperatures: number[]): number[] {
  const waits = new Array<number>(temperatures.length).fill(0);
  const waiting: number[] = []; // monotonic stack: indices whose temperatures never increase
  for (let day = 0; day < temperatures.length; day++) {
    while (waiting.length > 0 && temperatures[waiting.at(-1)!] < temperatures[day]) {
      const colder = waiting.pop()!;
      waits[colder] = day - colder;
    }
    waiting.push(day);
  }
  return waits;
}
