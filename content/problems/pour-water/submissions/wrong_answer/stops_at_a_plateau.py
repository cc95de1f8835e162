# Wrong: never lets a drop cross level ground.
class Solution:
    def pour_water(self, heights: list[int], volume: int, k: int) -> list[int]:
        for _ in range(volume):
            best = k
            for direction in (-1, 1):
                i = k + direction
                while 0 <= i < len(heights) and heights[i] < heights[best]:
                    if heights[i] < heights[best]:
                        best = i
                    i += direction
                if best != k:
                    break
            heights[best] += 1
        return heights
