# Wrong: only measures the substring that starts at index 0.
class Solution:
    def length_of_longest_substring(self, s: str) -> int:
        seen: set[str] = set()
        longest = 0
        for char in s:
            if char in seen:
                break
            else:
                seen.add(char)
            longest = max(longest, len(seen))
        return longest
