class Solution:
    def best_value(self, weights: list[int], values: list[int], capacity: int) -> int:
        best = 0
        for subset in range(1 << len(weights)):
            chosen = [i for i in range(len(weights)) if subset >> i & 1]
            if sum(weights[i] for i in chosen) <= capacity:
                best = max(best, sum(values[i] for i in chosen))
        return best
