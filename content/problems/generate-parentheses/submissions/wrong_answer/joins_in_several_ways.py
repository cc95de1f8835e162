# Wrong: lists `()()()` twice, because it splits into balanced parts in two ways.
class Solution:
    def generate_parenthesis(self, n: int) -> list[str]:
        by_pairs = [[""]]
        for pairs in range(1, n + 1):
            level = ["(" + s + ")" for s in by_pairs[-1]]
            for left in range(1, pairs):
                level += [a + b for a in by_pairs[left] for b in by_pairs[pairs - left]]
            by_pairs.append(level)
        return by_pairs[n]
