function findDuplicate(paths: string[]): string[][] {
  const byContent = new Map<string, string[]>();
  for (const listing of paths) {
    const [directory, ...files] = listing.split(" ");
    for (const file of files) {
      const open = file.indexOf("(");
      const content = file.slice(open);
      if (!byContent.has(content)) byContent.set(content, []);
      byContent.get(content)!.push(`${directory}/${file.slice(0, open)}`);
    }
  }
  return [...byContent.values()].filter((group) => group.length > 1);
}
