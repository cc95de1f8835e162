class AutocompleteSystem:
    """Filters and sorts the whole history for each character."""

    def __init__(self, sentences: list[str], times: list[int]):
        self._counts = dict(zip(sentences, times))
        self._typed = ""

    def input(self, c: str) -> list[str]:
        if c == "#":
            self._counts[self._typed] = self._counts.get(self._typed, 0) + 1
            self._typed = ""
            return []
        self._typed += c
        matches = [sentence for sentence in self._counts if sentence.startswith(self._typed)]
        matches.sort(key=lambda sentence: (-self._counts[sentence], sentence))
        return matches[:3]
