class Solution:
    def pour_water(self, heights: list[int], volume: int, k: int) -> list[int]:
        def lowest(direction: int) -> int:
            best = i = k
            while 0 <= i < len(heights) and heights[i] <= heights[best]:
                if heights[i] < heights[best]:
                    best = i
                i += direction
            return best

        for _ in range(volume):
            column = lowest(-1)
            if column == k:
                column = lowest(1)
            heights[column] += 1
        return heights
