type Entry = { index: number; time: number; city: string };

function invalidTransactions(transactions: string[]): string[] {
  const invalid = new Set<number>();
  const byName = new Map<string, Entry[]>();
  for (const [index, transaction] of transactions.entries()) {
    const [name, time, amount, city] = transaction.split(",");
    if (Number(amount) > 1000) invalid.add(index);
    if (!byName.has(name)) byName.set(name, []);
    byName.get(name)!.push({ index, time: Number(time), city });
  }
  for (const entries of byName.values()) {
    entries.sort((a, b) => a.time - b.time);
    sweep(entries, invalid);
    sweep(entries.reverse(), invalid);
  }
  return transactions.filter((_, index) => invalid.has(index));
}

function sweep(entries: Entry[], invalid: Set<number>): void {
  let elsewhere: Entry | null = null; // the last entry seen in another city
  for (let i = 1; i < entries.length; i++) {
    const entry = entries[i];
    if (entries[i - 1].city !== entry.city) elsewhere = entries[i - 1];
    if (elsewhere && Math.abs(entry.time - elsewhere.time) <= 60) invalid.add(entry.index);
  }
}
