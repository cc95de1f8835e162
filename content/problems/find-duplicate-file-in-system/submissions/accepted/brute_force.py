class Solution:
    def find_duplicate(self, paths: list[str]) -> list[list[str]]:
        """Compares every file with all others."""
        files = []
        for listing in paths:
            directory, *entries = listing.split()
            for entry in entries:
                name, content = entry.split("(", 1)
                files.append((f"{directory}/{name}", content))
        groups = []
        for path, content in files:
            group = [other for other, other_content in files if other_content == content]
            if len(group) > 1 and group[0] == path:
                groups.append(group)
        return groups
