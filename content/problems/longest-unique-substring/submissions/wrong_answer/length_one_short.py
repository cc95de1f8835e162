# Wrong: returns one less than the length of the longest substring.
class Solution:
    def length_of_longest_substring(self, s: str) -> int:
        seen: set[str] = set()
        longest = start = 0
        for end, char in enumerate(s):
            while char in seen:
                seen.remove(s[start])
                start += 1
            seen.add(char)
            longest = max(longest, end - start)
        return longest
