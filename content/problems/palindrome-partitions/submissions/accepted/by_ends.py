class Solution:
    def palindrome_partitions(self, text: str) -> int:
        fewest = [0]  # fewest[i]: minimum number of palindromes in the first i letters
        starts: list[int] = []  # of the palindromes that reach the current end
        for end, letter in enumerate(text):
            starts = [start - 1 for start in starts if start > 0 and text[start - 1] == letter]
            starts.append(end)
            fewest.append(1 + min(fewest[start] for start in starts))
            starts.append(end + 1)  # the empty string is a palindrome, and can grow too
        return fewest[-1]
