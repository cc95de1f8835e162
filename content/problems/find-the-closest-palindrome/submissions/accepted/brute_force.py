class Solution:
    def nearest_palindromic(self, n: str) -> str:
        """Searches outward, trying the smaller number first."""
        value = int(n)
        distance = 1
        while True:
            for text in (str(value - distance), str(value + distance)):
                if text == text[::-1]:
                    return text
            distance += 1
