# Wrong: measures a substring only when a repeat ends it, so it misses one at the end of the string.
class Solution:
    def length_of_longest_substring(self, s: str) -> int:
        last_place: dict[str, int] = {}
        start = 0
        longest = 0
        for end, char in enumerate(s):
            if last_place.get(char, -1) >= start:
                longest = max(longest, end - start)
                start = last_place[char] + 1
            last_place[char] = end
        return longest
