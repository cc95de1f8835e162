function findItinerary(tickets: string[][]): string[] {
  const destinations = new Map<string, string[]>();
  for (const [from, to] of tickets) {
    if (!destinations.has(from)) destinations.set(from, []);
    destinations.get(from)!.push(to);
  }
  // In descending order, so that pop() returns the smallest.
  for (const unused of destinations.values()) unused.sort().reverse();
  const path = ["JFK"];
  const trip: string[] = [];
  while (path.length > 0) {
    const next = destinations.get(path.at(-1)!)?.pop();
    if (next === undefined) trip.push(path.pop()!);
    else path.push(next);
  }
  return trip.reverse();
}
