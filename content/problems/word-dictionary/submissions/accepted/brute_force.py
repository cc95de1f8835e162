import re


class WordDictionary:
    def __init__(self):
        self._words: set[str] = set()

    def add_word(self, word: str) -> None:
        self._words.add(word)

    def search(self, word: str) -> bool:
        pattern = re.compile(word)  # a dot matches any letter
        return any(pattern.fullmatch(stored) for stored in self._words)
