# Wrong: only tries removing the left character of a mismatched pair.
class Solution:
    def valid_palindrome(self, s: str) -> bool:
        for i in range(len(s) // 2):
            if s[i] != s[-1 - i]:
                rest = s[:i] + s[i + 1 :]
                return rest == rest[::-1]
        return True
