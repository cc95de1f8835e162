class Solution:
    def find_substring(self, s: str, words: list[str]) -> list[int]:
        wanted = sorted(words)
        width = len(words[0])
        length = width * len(words)
        starts = []
        for start in range(len(s) - length + 1):
            pieces = [s[i : i + width] for i in range(start, start + length, width)]
            if sorted(pieces) == wanted:
                starts.append(start)
        return starts
