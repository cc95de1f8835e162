# Wrong: checks `s1` and `s2` separately, so both can use the same character of `s3`.
class Solution:
    def is_interleave(self, s1: str, s2: str, s3: str) -> bool:
        def is_subsequence(part: str) -> bool:
            letters = iter(s3)
            return all(letter in letters for letter in part)

        return len(s1) + len(s2) == len(s3) and is_subsequence(s1) and is_subsequence(s2)
