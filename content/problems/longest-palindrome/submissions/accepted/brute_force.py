class Solution:
    def longest_palindrome(self, s: str) -> int:
        letters = sorted(s)
        paired = 0
        i = 1
        while i < len(letters):
            if letters[i] == letters[i - 1]:
                paired += 2
                i += 2
            else:
                i += 1
        return min(paired + 1, len(s))
