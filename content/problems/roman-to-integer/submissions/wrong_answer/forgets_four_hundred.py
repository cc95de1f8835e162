# Wrong: reads `CD` as 600 instead of 400.
class Solution:
    def roman_to_int(self, s: str) -> int:
        values = dict(I=1, V=5, X=10, L=50, C=100, D=500, M=1000)
        total = sum(values[symbol] for symbol in s)
        for pair in ("IV", "IX", "XL", "XC", "CM"):
            if pair in s:
                total -= 2 * values[pair[0]]
        return total
