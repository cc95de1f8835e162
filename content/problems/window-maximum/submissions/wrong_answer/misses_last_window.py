from collections import deque


# Wrong: leaves out the last window.
class Solution:
    def max_sliding_window(self, nums: list[int], k: int) -> list[int]:
        maximums = []
        candidates: deque[int] = deque()
        for i, offset in enumerate(nums):
            if i >= k:
                maximums.append(nums[candidates[0]])
                if candidates[0] == i - k:
                    candidates.popleft()
            while candidates and nums[candidates[-1]] <= offset:
                candidates.pop()
            candidates.append(i)
        return maximums
