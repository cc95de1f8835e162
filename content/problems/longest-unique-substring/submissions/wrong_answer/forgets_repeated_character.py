# Wrong: doesn't add a repeated character back after shrinking the window.
class Solution:
    def length_of_longest_substring(self, s: str) -> int:
        seen: set[str] = set()
        longest = start = 0
        for end, char in enumerate(s):
            is_new = char not in seen
            while char in seen:
                seen.remove(s[start])
                start += 1
            if is_new:
                seen.add(char)
            longest = max(longest, end - start + 1)
        return longest
