class Solution:
    def min_mutation(self, start_gene: str, end_gene: str, bank: list[str]) -> int:
        def search(gene: str, unused: set[str]) -> int:
            if gene == end_gene:
                return 0
            best = len(bank) + 1
            for other in unused:
                if sum(a != b for a, b in zip(gene, other)) == 1:
                    best = min(best, 1 + search(other, unused - {other}))
            return best

        best = search(start_gene, set(bank))
        return -1 if best > len(bank) else best
