# Wrong: doesn't count the last day, so it allows one day too many.
class Solution:
    def ship_within_days(self, weights: list[int], days: int) -> int:
        low, high = max(weights), sum(weights)
        while low < high:
            capacity = (low + high) // 2
            needed = load = 0
            for size in weights:
                if load + size > capacity:
                    needed += 1
                    load = 0
                load += size
            if needed <= days:
                high = capacity
            else:
                low = capacity + 1
        return low
