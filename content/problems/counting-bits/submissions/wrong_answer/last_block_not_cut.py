# Wrong: continues past `n` until the result's length is a power of two.
class Solution:
    def count_bits(self, n: int) -> list[int]:
        counts = [0]
        while len(counts) <= n:
            counts += [count + 1 for count in counts]
        return counts
