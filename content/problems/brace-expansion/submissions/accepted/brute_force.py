from collections import deque


class Solution:
    def expand(self, s: str) -> list[str]:
        """Replaces one group at a time, and sorts the finished words."""
        words = []
        patterns = deque([s])
        while patterns:
            pattern = patterns.popleft()
            if "{" not in pattern:
                words.append(pattern)
                continue
            before, rest = pattern.split("{", 1)
            group, after = rest.split("}", 1)
            for letter in group.split(","):
                patterns.append(before + letter + after)
        return sorted(words)
