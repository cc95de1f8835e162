class WordDistance:
    def __init__(self, words_dict: list[str]):
        self._words = words_dict

    def shortest(self, word1: str, word2: str) -> int:
        first = [i for i, word in enumerate(self._words) if word == word1]
        second = [j for j, word in enumerate(self._words) if word == word2]
        return min(abs(i - j) for i in first for j in second)
