function numBusesToDestination(routes: number[][], source: number, target: number): number {
  const busesAt = new Map<number, number[]>();
  for (const [bus, route] of routes.entries()) {
    for (const stop of route) {
      if (!busesAt.has(stop)) busesAt.set(stop, []);
      busesAt.get(stop)!.push(bus);
    }
  }
  const taken = new Set<number>();
  let stops = [source];
  for (let rides = 0; stops.length > 0; rides++) {
    const nextStops: number[] = [];
    for (const stop of stops) {
      if (stop === target) return rides;
      for (const bus of busesAt.get(stop) ?? []) {
        if (taken.has(bus)) continue;
        taken.add(bus);
        for (const next of routes[bus]) nextStops.push(next);
      }
      busesAt.delete(stop); // expand each stop only once
    }
    stops = nextStops;
  }
  return -1;
}
