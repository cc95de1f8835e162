# Wrong: remembers only the last word that starts with each letter.
class Node:
    def __init__(self) -> None:
        self.children = {}


class Solution:
    def letters_before_typo(self, words: list[str], typed: list[str]) -> list[int]:
        root = Node()
        for word in words:
            node = root
            for char in word:
                node.children[char] = Node()
                node = node.children[char]

        def look_up(text: str) -> int:
            node = root
            for i, char in enumerate(text):
                if char not in node.children:
                    return i
                node = node.children[char]
            return len(text)

        return [look_up(text) for text in typed]
