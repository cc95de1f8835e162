class Solution:
    def top_k_frequent(self, words: list[str], k: int) -> list[str]:
        # words.count scans the whole list for each distinct word.
        return sorted(set(words), key=lambda word: (-words.count(word), word))[:k]
