# Wrong: assumes the distance never shrinks again once it grows.
class WordDistance:
    def __init__(self, words_dict: list[str]) -> None:
        self._indices: dict[str, list[int]] = {}
        for i, word in enumerate(words_dict):
            self._indices.setdefault(word, []).append(i)

    def shortest(self, word1: str, word2: str) -> int:
        first, second = self._indices[word1], self._indices[word2]
        best = abs(first[0] - second[0])
        i = j = 0
        while i < len(first) and j < len(second):
            distance = abs(first[i] - second[j])
            if distance > best:
                break
            best = distance
            if first[i] < second[j]:
                i += 1
            else:
                j += 1
        return best
