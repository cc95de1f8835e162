class Solution:
    def find_anagrams(self, s: str, p: str) -> list[int]:
        wanted = sorted(p)
        return [i for i in range(len(s) - len(p) + 1) if sorted(s[i : i + len(p)]) == wanted]
