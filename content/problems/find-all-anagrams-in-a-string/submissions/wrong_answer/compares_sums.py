# Wrong: compares the sums of the character codes, which can match for different letters.
class Solution:
    def find_anagrams(self, s: str, p: str) -> list[int]:
        wanted, window = [0] * 26, [0] * 26
        for letter in p:
            wanted[ord(letter) - ord("a")] += 1
        starts = []
        for end, letter in enumerate(s):
            window[ord(letter) - ord("a")] += 1
            start = end - len(p) + 1
            if start >= 0:
                if sum(i * (have - need) for i, (have, need) in enumerate(zip(window, wanted))) == 0:
                    starts.append(start)
                window[ord(s[start]) - ord("a")] -= 1
        return starts
