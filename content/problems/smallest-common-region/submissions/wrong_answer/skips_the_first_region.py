# Wrong: forgets that `region1` contains itself.
class Solution:
    def find_smallest_region(self, regions: list[list[str]], region1: str, region2: str) -> str:
        parent = {child: row[0] for row in regions for child in row[1:]}
        ancestors = set()
        while region1 in parent:
            region1 = parent[region1]
            ancestors.add(region1)
        while region2 in parent and region2 not in ancestors:
            region2 = parent[region2]
        return region2
