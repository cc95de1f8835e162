import heapq


# Follow-up: starts with k values of -10,001, which have to be below all real ones.
class KthLargest:
    def __init__(self, k: int, nums: list[int]):
        self.largest = [-10_001] * k
        for num in nums:
            self.add(num)

    def add(self, val: int) -> int:
        heapq.heappushpop(self.largest, val)
        return self.largest[0]
