# Wrong: lets one letter of `s` match several consecutive positions of `t`.
class Solution:
    def num_distinct(self, s: str, t: str) -> int:
        ways = [1] + [0] * len(t)
        for letter in s:
            for j in range(len(t)):
                if t[j] == letter:
                    ways[j + 1] += ways[j]
        return ways[-1]
