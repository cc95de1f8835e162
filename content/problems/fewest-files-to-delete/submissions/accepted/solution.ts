function fewestDeletions(sizes: number[], needed: number): number {
  sizes.sort((a, b) => b - a);
  let freed = 0;
  for (let i = 0; i < sizes.length; i++) {
    freed += sizes[i];
    if (freed >= needed) return i + 1;
  }
  return -1;
}
