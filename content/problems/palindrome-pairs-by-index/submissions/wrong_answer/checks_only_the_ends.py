# Wrong: treats the longer word's leftover part as a palindrome whenever its first and last letters
# match.
class Solution:
    def palindrome_pairs(self, words: list[str]) -> list[list[int]]:
        partner = {word[::-1]: i for i, word in enumerate(words)}
        pairs = []
        for i, word in enumerate(words):
            for cut in range(len(word) + 1):
                prefix, suffix = word[:cut], word[cut:]
                if suffix[:1] == suffix[-1:] and prefix in partner and partner[prefix] != i:
                    pairs.append([i, partner[prefix]])
                if cut > 0 and prefix[0] == prefix[-1] and suffix in partner:
                    pairs.append([partner[suffix], i])
        return pairs
