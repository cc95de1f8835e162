class Solution:
    def valid_word_abbreviation(self, word: str, abbr: str) -> bool:
        # Builds the abbreviations of the word, and abandons those that abbr doesn't start with.
        def matches(i: int, j: int, can_skip: bool) -> bool:
            if i == len(word) or j == len(abbr):
                return i == len(word) and j == len(abbr)
            if can_skip:
                for length in range(1, len(word) - i + 1):
                    number = str(length)
                    if abbr.startswith(number, j) and matches(i + length, j + len(number), False):
                        return True
            return word[i] == abbr[j] and matches(i + 1, j + 1, True)

        return matches(0, 0, True)
