# Wrong: assumes outer regions are listed before inner ones.
class Solution:
    def find_smallest_region(self, regions: list[list[str]], region1: str, region2: str) -> str:
        for row in reversed(regions):
            if region1 in row:
                region1 = row[0]
            if region2 in row:
                region2 = row[0]
            if region1 == region2:
                break
        return region1
