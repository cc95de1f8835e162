# Wrong: starts over after a repeated character, dropping both that character and the whole window.
class Solution:
    def length_of_longest_substring(self, s: str) -> int:
        seen: set[str] = set()
        longest = 0
        for char in s:
            if char in seen:
                seen.clear()
            else:
                seen.add(char)
            longest = max(longest, len(seen))
        return longest
