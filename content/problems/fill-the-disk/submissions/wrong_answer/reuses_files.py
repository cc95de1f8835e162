# Wrong: copies the same file more than once.
class Solution:
    def fill_disk(self, sizes: list[int], capacity: int) -> int:
        best = [0] * (capacity + 1)
        for size in sizes:
            for room in range(size, capacity + 1):
                best[room] = max(best[room], size + best[room - size])
        return best[capacity]
