CHANGES = {"(": [1], ")": [-1], "*": [-1, 0, 1]}


class Solution:
    def check_valid_string(self, s: str) -> bool:
        counts = {0}  # every possible number of open parentheses
        for character in s:
            counts = {count + change for count in counts for change in CHANGES[character]}
            counts.discard(-1)
        return 0 in counts
