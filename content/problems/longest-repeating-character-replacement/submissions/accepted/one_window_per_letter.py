class Solution:
    def character_replacement(self, s: str, k: int) -> int:
        longest = 0
        for kept in set(s):
            replaced = start = 0
            for end, letter in enumerate(s):
                if letter != kept:
                    replaced += 1
                while replaced > k:
                    if s[start] != kept:
                        replaced -= 1
                    start += 1
                if end - start >= longest:
                    longest = end - start + 1
        return longest
