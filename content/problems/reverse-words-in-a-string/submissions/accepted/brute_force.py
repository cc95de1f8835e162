class Solution:
    def reverse_words(self, s: str) -> str:
        result = ""
        for word in s.split():
            result = word + " " + result
        return result.strip()
