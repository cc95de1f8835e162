class Solution:
    def length_of_longest_substring(self, s: str) -> int:
        in_run: set[str] = set()
        start = longest = 0
        for end, character in enumerate(s):
            while character in in_run:
                in_run.remove(s[start])
                start += 1
            in_run.add(character)
            longest = max(longest, end - start + 1)
        return longest
