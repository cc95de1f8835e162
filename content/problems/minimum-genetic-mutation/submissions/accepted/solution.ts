function minMutation(startGene: string, endGene: string, bank: string[]): number {
  const unvisited = new Set(bank);
  let level = [startGene];
  for (let mutations = 0; level.length > 0; mutations++) {
    if (level.includes(endGene)) return mutations;
    const next: string[] = [];
    for (const gene of level) {
      for (let i = 0; i < gene.length; i++) {
        for (const letter of "ACGT") {
          const mutated = gene.slice(0, i) + letter + gene.slice(i + 1);
          if (unvisited.delete(mutated)) next.push(mutated);
        }
      }
    }
    level = next;
  }
  return -1;
}
