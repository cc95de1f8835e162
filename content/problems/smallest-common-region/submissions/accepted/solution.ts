function findSmallestRegion(regions: string[][], region1: string, region2: string): string {
  const parent = new Map<string, string>();
  for (const [region, ...children] of regions) {
    for (const child of children) parent.set(child, region);
  }
  const ancestors = new Set([region1]);
  while (parent.has(region1)) {
    region1 = parent.get(region1)!;
    ancestors.add(region1);
  }
  while (!ancestors.has(region2)) region2 = parent.get(region2)!;
  return region2;
}
