class Solution:
    def deserialize(self, s: str) -> NestedInteger:
        if not s.startswith("["):
            return NestedInteger(int(s))
        # Split the list at its own commas, and parse each part separately.
        result = NestedInteger()
        depth = 0
        start = 1
        for i, c in enumerate(s):
            if c == "[":
                depth += 1
            elif c == "]":
                depth -= 1
            ends_part = depth == 0 or (depth == 1 and c == ",")
            if ends_part and i > start:
                result.add(self.deserialize(s[start:i]))
                start = i + 1
        return result
