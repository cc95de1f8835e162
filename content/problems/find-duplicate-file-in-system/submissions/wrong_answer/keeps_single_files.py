# Wrong: includes files that have no duplicate.
from collections import defaultdict


class Solution:
    def find_duplicate(self, paths: list[str]) -> list[list[str]]:
        by_content = defaultdict(list)
        for listing in paths:
            directory, *files = listing.split(" ")
            for file in files:
                name, content = file[:-1].split("(")
                by_content[content].append(f"{directory}/{name}")
        return [group for group in by_content.values()]
