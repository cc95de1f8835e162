# Counts the letters of each column in a table for a to z.
class Solution:
    def longest_common_prefix(self, keys: list[str]) -> str:
        for column in range(min(map(len, keys))):
            counts = [0] * 26
            for key in keys:
                counts[ord(key[column]) - ord("a")] += 1
            if max(counts) < len(keys):
                return keys[0][:column]
        return min(keys, key=len)
