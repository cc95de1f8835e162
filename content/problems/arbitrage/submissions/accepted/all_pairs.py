from math import inf, log


class Solution:
    def arbitrage(self, rates: list[list[float]]) -> bool:
        """Floyd-Warshall: finds the best gain between all pairs of currencies."""
        n = len(rates)
        best = [[log(rate) if rate > 0 else -inf for rate in row] for row in rates]
        for via in range(n):
            for row in best:
                for to, gain in enumerate(best[via]):
                    through = row[via] + gain
                    if through > row[to]:
                        row[to] = through
            if any(best[currency][currency] > 0 for currency in range(n)):
                return True  # stop here, before the gains of repeated cycles overflow
        return False
