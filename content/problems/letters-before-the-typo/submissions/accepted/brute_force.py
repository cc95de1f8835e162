class Solution:
    def letters_before_typo(self, words: list[str], typed: list[str]) -> list[int]:
        result = []
        for text in typed:
            longest = 0
            for word in words:
                shared = 0
                while shared < min(len(word), len(text)) and word[shared] == text[shared]:
                    shared += 1
                longest = max(longest, shared)
            result.append(longest)
        return result
