# Wrong: only recognizes pairs like `IV` when they start at an even index.
class Solution:
    def roman_to_int(self, s: str) -> int:
        values = dict(I=1, V=5, X=10, L=50, C=100, D=500, M=1000)
        total = 0
        for i in range(0, len(s), 2):
            first = values[s[i]]
            second = values[s[i + 1]] if i + 1 < len(s) else 0
            total += second - first if first < second else first + second
        return total
