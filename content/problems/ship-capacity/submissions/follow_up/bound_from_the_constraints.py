from bisect import bisect_left


# Follow-up: searches the capacities up to 500 per archive.
class Solution:
    def least_capacity(self, sizes: list[int], nights: int) -> int:
        def is_enough(capacity):
            used, load = 1, 0
            for size in sizes:
                if load + size > capacity:
                    used, load = used + 1, 0
                load += size
            return used <= nights

        capacities = range(max(sizes), 500 * len(sizes) + 1)
        return capacities[bisect_left(capacities, True, key=is_enough)]
