# Wrong: only tries players who are next to each other in the array.
class Solution:
    def smallest_spread(self, ratings: list[int], k: int) -> int:
        groups = (ratings[i : i + k] for i in range(len(ratings) - k + 1))
        return min(max(group) - min(group) for group in groups)
