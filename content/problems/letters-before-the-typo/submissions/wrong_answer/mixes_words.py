# Wrong: accepts a letter if any word has it at that position, whatever came before it.
class Solution:
    def letters_before_typo(self, words: list[str], typed: list[str]) -> list[int]:
        seen = {pair for word in words for pair in enumerate(word)}
        return [next((i for i, char in enumerate(text) if (i, char) not in seen), len(text)) for text in typed]
