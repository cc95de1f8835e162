from collections import Counter


# Wrong: counts the characters that both strings share, ignoring their order.
class Solution:
    def longest_common_subsequence(self, text1: str, text2: str) -> int:
        return (Counter(text1) & Counter(text2)).total()
