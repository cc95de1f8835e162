import re


# Wrong: accepts a pattern that only matches a prefix of a stored word.
class WordDictionary:
    def __init__(self) -> None:
        self.words: set[str] = set()

    def add_word(self, word: str) -> None:
        self.words.add(word)

    def search(self, pattern: str) -> bool:
        return any(re.match(pattern, word) for word in self.words)
