class Solution:
    def find_buildings(self, heights: list[int]) -> list[int]:
        def has_view(building: int) -> bool:
            return all(heights[i] < heights[building] for i in range(building + 1, len(heights)))

        return [i for i in range(len(heights)) if has_view(i)]
