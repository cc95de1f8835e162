# Wrong: only climbs from `region1`, so it assumes that `region2` is at most one level below the
# answer.
class Solution:
    def find_smallest_region(self, regions: list[list[str]], region1: str, region2: str) -> str:
        rows = {child: row for row in regions for child in row[1:]}
        while region1 in rows:
            row = rows[region1]
            if region2 in row:
                return row[0]
            region1 = row[0]
        return region1
