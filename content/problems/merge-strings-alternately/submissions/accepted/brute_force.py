class Solution:
    def merge_alternately(self, word1: str, word2: str) -> str:
        if not word1:
            return word2
        # Take one letter, and merge the rest with the roles swapped.
        return word1[0] + self.merge_alternately(word2, word1[1:])
