# Wrong: never notices a repeat, so it returns the length of the whole string.
class Solution:
    def length_of_longest_substring(self, s: str) -> int:
        seen: set[str] = set()
        longest = start = 0
        for end, char in enumerate(s):
            while char in seen:
                seen.remove(s[start])
                start += 1
            longest = max(longest, end - start + 1)
        return longest
