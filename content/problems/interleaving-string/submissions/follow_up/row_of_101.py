# Keeps a row for at most 100 letters.
class Solution:
    def is_interleave(self, first: str, second: str, merged: str) -> bool:
        if len(first) + len(second) != len(merged):
            return False
        fits = [True] + [False] * 100
        for i in range(len(first) + 1):
            for j in range(len(second) + 1):
                if i + j > 0:
                    letter = merged[i + j - 1]
                    from_first = i > 0 and fits[j] and first[i - 1] == letter
                    fits[j] = from_first or (j > 0 and fits[j - 1] and second[j - 1] == letter)
        return fits[len(second)]
