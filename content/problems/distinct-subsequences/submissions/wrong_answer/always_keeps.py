# Wrong: never counts the option of deleting a matching letter, so it returns at most 1.
class Solution:
    def num_distinct(self, s: str, t: str) -> int:
        ways = [1] + [0] * len(t)
        for letter in s:
            for j in reversed(range(len(t))):
                if t[j] == letter:
                    ways[j + 1] = ways[j]
        return ways[-1]
