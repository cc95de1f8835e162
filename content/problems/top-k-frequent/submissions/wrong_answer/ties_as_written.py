from collections import Counter


# Wrong: breaks ties by first appearance instead of alphabetically.
class Solution:
    def top_k_frequent(self, words: list[str], k: int) -> list[str]:
        return [message for message, _ in Counter(words).most_common(k)]
