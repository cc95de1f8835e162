# Wrong: assumes the total weight can be spread evenly across the days, although you can't
# split a package.
class Solution:
    def ship_within_days(self, weights: list[int], days: int) -> int:
        return max(max(weights), -(-sum(weights) // days))
