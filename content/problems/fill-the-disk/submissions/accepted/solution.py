class Solution:
    def fill_disk(self, sizes: list[int], capacity: int) -> int:
        best = [0] * (capacity + 1)  # best[room]: the largest total that fits
        for size in sizes:
            for room in range(capacity, size - 1, -1):  # downward: each file once
                best[room] = max(best[room], size + best[room - size])
        return best[capacity]
