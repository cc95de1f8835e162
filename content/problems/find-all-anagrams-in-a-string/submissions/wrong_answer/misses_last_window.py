# Wrong: misses an anagram at the very end of `s`.
class Solution:
    def find_anagrams(self, s: str, p: str) -> list[int]:
        wanted, window = [0] * 26, [0] * 26
        for letter in p:
            wanted[ord(letter) - ord("a")] += 1
        starts = []
        for end, letter in enumerate(s[:-1]):
            window[ord(letter) - ord("a")] += 1
            start = end - len(p) + 1
            if start >= 0:
                if window == wanted:
                    starts.append(start)
                window[ord(s[start]) - ord("a")] -= 1
        return starts
