# Wrong: doesn't break ties alphabetically.
from collections import Counter, defaultdict


class TrieNode:
    def __init__(self):
        self.children = defaultdict(TrieNode)
        self.top = []


class AutocompleteSystem:
    def __init__(self, sentences: list[str], times: list[int]):
        self.counts = Counter()
        self.root = self.current = TrieNode()
        self.typed = []
        for sentence, count in zip(sentences, times):
            self._add(sentence, count)

    def input(self, c: str) -> list[str]:
        if c == "#":
            self._add("".join(self.typed), 1)
            self.typed = []
            self.current = self.root
            return []
        self.typed.append(c)
        self.current = self.current.children[c]
        return self.current.top[:]

    def _add(self, sentence, count):
        self.counts[sentence] += count
        node = self.root
        for c in sentence:
            node = node.children[c]
            if sentence not in node.top:
                node.top.append(sentence)
            node.top.sort(key=lambda text: -self.counts[text])
            del node.top[3:]
