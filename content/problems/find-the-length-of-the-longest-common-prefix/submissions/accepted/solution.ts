function longestCommonPrefix(arr1: number[], arr2: number[]): number {
  const prefixes = new Set<number>();
  for (const number of arr1) {
    for (let prefix = number; prefix !== 0; prefix = Math.floor(prefix / 10)) {
      prefixes.add(prefix);
    }
  }
  let longest = 0;
  for (const number of arr2) {
    let shared = 0;
    for (let prefix = number; prefix !== 0; prefix = Math.floor(prefix / 10)) {
      if (prefixes.has(prefix)) shared++;
    }
    longest = Math.max(longest, shared);
  }
  return longest;
}
