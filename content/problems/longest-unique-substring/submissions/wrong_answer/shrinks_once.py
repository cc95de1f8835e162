# Wrong: shrinks the window by only one character at a repeat, even if the duplicate is still
# inside.
class Solution:
    def length_of_longest_substring(self, s: str) -> int:
        seen: set[str] = set()
        longest = start = 0
        for end, char in enumerate(s):
            if char in seen:
                seen.remove(s[start])
                start += 1
            seen.add(char)
            longest = max(longest, end - start + 1)
        return longest
