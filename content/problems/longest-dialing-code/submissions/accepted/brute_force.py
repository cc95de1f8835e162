class Solution:
    def longest_codes(self, codes: list[str], numbers: list[str]) -> list[str]:
        result = []
        for phone in numbers:
            matches = [code for code in codes if phone.startswith(code)]
            result.append(max(matches, key=len, default=""))
        return result
