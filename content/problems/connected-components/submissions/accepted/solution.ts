function connectedComponents(accounts: number, links: number[][]): number {
  const linked = Array.from({ length: accounts }, (): number[] => []);
  for (const [a, b] of links) {
    linked[a].push(b);
    linked[b].push(a);
  }

  const seen = new Array<boolean>(accounts).fill(false);
  let people = 0;
  for (let start = 0; start < accounts; start++) {
    if (seen[start]) continue;
    people++;
    seen[start] = true;
    // An explicit stack, because a chain may have 200,000 accounts.
    const open = [start];
    while (open.length > 0) {
      for (const other of linked[open.pop()!]) {
        if (!seen[other]) {
          seen[other] = true;
          open.push(other);
        }
      }
    }
  }
  return people;
}
