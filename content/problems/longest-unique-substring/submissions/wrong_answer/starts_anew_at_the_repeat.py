# Wrong: starts over at a repeated character, losing the characters between its two occurrences.
class Solution:
    def length_of_longest_substring(self, s: str) -> int:
        seen: set[str] = set()
        longest = 0
        for char in s:
            if char in seen:
                seen.clear()
            seen.add(char)
            longest = max(longest, len(seen))
        return longest
