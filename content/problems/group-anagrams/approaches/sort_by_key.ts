function groupAnagrams(strs: string[]): string[][] {
  const keyed = strs.map((word) => ({ key: [...word].sort().join(""), word }));
  keyed.sort((a, b) => a.key.localeCompare(b.key));

  const groups: string[][] = [];
  for (let i = 0; i < keyed.length; i++) {
    if (i === 0 || keyed[i].key !== keyed[i - 1].key) groups.push([]);
    groups[groups.length - 1].push(keyed[i].word);
  }
  return groups;
}
