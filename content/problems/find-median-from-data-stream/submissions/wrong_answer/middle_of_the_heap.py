from heapq import heappush


# Wrong: reads the middle of a heap's array, as if a heap were sorted.
class MedianFinder:
    def __init__(self) -> None:
        self.heap: list[int] = []

    def add_num(self, num: int) -> None:
        heappush(self.heap, num)

    def find_median(self) -> float:
        middle = len(self.heap) // 2
        if len(self.heap) % 2:
            return float(self.heap[middle])
        return (self.heap[middle - 1] + self.heap[middle]) / 2
