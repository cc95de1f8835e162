class Trie:
    def __init__(self):
        self._words: set[str] = set()

    def insert(self, word: str) -> None:
        self._words.add(word)

    def search(self, word: str) -> bool:
        return word in self._words

    def starts_with(self, prefix: str) -> bool:
        return any(word.startswith(prefix) for word in self._words)

    def delete(self, word: str) -> bool:
        found = word in self._words
        self._words.discard(word)
        return found
