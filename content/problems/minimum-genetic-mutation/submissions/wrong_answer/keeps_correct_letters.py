# Wrong: never changes a letter that already matches `endGene`.
from collections import deque


class Solution:
    def min_mutation(self, start_gene: str, end_gene: str, bank: list[str]) -> int:
        unvisited = set(bank)
        queue = deque([(start_gene, 0)])
        while queue:
            gene, mutations = queue.popleft()
            if gene == end_gene:
                return mutations
            for i in range(len(gene)):
                if gene[i] == end_gene[i]:
                    continue
                for letter in "ACGT":
                    mutated = gene[:i] + letter + gene[i + 1:]
                    if mutated in unvisited:
                        unvisited.remove(mutated)
                        queue.append((mutated, mutations + 1))
        return -1
