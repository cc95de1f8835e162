# Wrong: always keeps the most frequent letter of the whole string, although another may be better
# in a substring.
class Solution:
    def character_replacement(self, s: str, k: int) -> int:
        kept = max(set(s), key=s.count)
        longest = start = replaced = 0
        for end, letter in enumerate(s):
            replaced += letter != kept
            while replaced > k:
                replaced -= s[start] != kept
                start += 1
            longest = max(longest, end - start + 1)
        return longest
