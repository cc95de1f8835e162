function firstRepeat(ids: number[], k: number): number {
  const lastPositions = new Map<number, number>();
  for (let position = 0; position < ids.length; position++) {
    const last = lastPositions.get(ids[position]);
    if (last !== undefined && position - last <= k) return position;
    lastPositions.set(ids[position], position);
  }
  return -1;
}
