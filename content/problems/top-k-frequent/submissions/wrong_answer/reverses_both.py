from collections import Counter


# Wrong: breaks ties in reverse alphabetical order.
class Solution:
    def top_k_frequent(self, words: list[str], k: int) -> list[str]:
        counts = Counter(words)
        return sorted(counts, key=lambda message: (counts[message], message), reverse=True)[:k]
