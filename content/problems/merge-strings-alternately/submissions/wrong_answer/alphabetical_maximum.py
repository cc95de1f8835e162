# Wrong: appends the rest of the alphabetically later word instead of the longer one.
class Solution:
    def merge_alternately(self, word1: str, word2: str) -> str:
        shared = min(len(word1), len(word2))
        pairs = [word1[i] + word2[i] for i in range(shared)]
        return "".join(pairs) + max(word1, word2)[shared:]
