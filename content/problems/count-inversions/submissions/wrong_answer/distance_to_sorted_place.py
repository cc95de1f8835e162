# Wrong: returns half the total distance of the values from their sorted positions instead of
# counting pairs.
class Solution:
    def count_inversions(self, times: list[int]) -> int:
        order = sorted(range(len(times)), key=lambda i: times[i])
        return sum(abs(place - i) for place, i in enumerate(order)) // 2
