# Wrong: forgets a word when you insert a longer one that starts with it.
class Trie:
    def __init__(self) -> None:
        self.is_word: dict[str, bool] = {}

    def insert(self, word: str) -> None:
        for end in range(1, len(word) + 1):
            self.is_word[word[:end]] = end == len(word)

    def search(self, word: str) -> bool:
        return self.is_word.get(word, False)

    def starts_with(self, prefix: str) -> bool:
        return prefix in self.is_word
