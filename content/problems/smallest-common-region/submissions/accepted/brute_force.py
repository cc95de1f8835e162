class Solution:
    def find_smallest_region(self, regions: list[list[str]], region1: str, region2: str) -> str:
        children = {row[0]: row[1:] for row in regions}
        sizes = {}  # of the regions that contain both names
        for region in children:
            inside = [region]
            for name in inside:
                inside.extend(children.get(name, []))
            if region1 in inside and region2 in inside:
                sizes[region] = len(inside)
        return min(sizes, key=sizes.get)
