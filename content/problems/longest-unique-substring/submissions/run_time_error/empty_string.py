# Wrong: doesn't handle an empty string.
class Solution:
    def length_of_longest_substring(self, s: str) -> int:
        seen = {s[0]}
        longest, start = 1, 0
        for end, char in enumerate(s[1:], 1):
            while char in seen:
                seen.remove(s[start])
                start += 1
            seen.add(char)
            longest = max(longest, end - start + 1)
        return longest
