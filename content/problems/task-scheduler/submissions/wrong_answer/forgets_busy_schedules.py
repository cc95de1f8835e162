from collections import Counter


# Wrong: assumes all other tasks fit into the cooldowns of the most frequent type.
class Solution:
    def least_interval(self, tasks: str, n: int) -> int:
        counts = list(Counter(tasks).values())
        most = max(counts)
        return (most - 1) * (n + 1) + counts.count(most)
