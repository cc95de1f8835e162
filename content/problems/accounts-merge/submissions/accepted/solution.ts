function accountsMerge(accounts: string[][]): string[][] {
  const parent = accounts.map((_, i) => i);

  function root(account: number): number {
    while (parent[account] !== account) {
      parent[account] = parent[parent[account]];
      account = parent[account];
    }
    return account;
  }

  const owners = new Map<string, number>();
  for (let i = 0; i < accounts.length; i++) {
    for (const email of accounts[i].slice(1)) {
      if (!owners.has(email)) owners.set(email, i);
      parent[root(owners.get(email)!)] = root(i);
    }
  }
  const people = new Map<number, string[]>();
  for (const email of [...owners.keys()].sort()) {
    const account = root(owners.get(email)!);
    if (!people.has(account)) people.set(account, [accounts[account][0]]);
    people.get(account)!.push(email);
  }
  return [...people.values()];
}
