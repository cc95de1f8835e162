class Solution:
    def sort_colors(self, nums: list[int]) -> None:
        counts = [0, 0, 0]
        for color in nums:
            counts[color] += 1
        start = 0
        for color, count in enumerate(counts):
            for i in range(start, start + count):
                nums[i] = color
            start += count
