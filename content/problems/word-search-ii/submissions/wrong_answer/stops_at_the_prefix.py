# Wrong: stops a path as soon as it finds a word, so it misses longer words that start with it.
class Solution:
    def find_words(self, board: list[str], words: list[str]) -> list[str]:
        root: dict = {}
        for word in words:
            node = root
            for letter in word:
                node = node.setdefault(letter, {})
            node["word"] = word
        found: set[str] = set()
        taken: set[tuple[int, int]] = set()

        def search(row: int, column: int, parent: dict) -> None:
            if not (0 <= row < len(board) and 0 <= column < len(board[0])) or (row, column) in taken:
                return
            node = parent.get(board[row][column])
            if node is None:
                return
            if "word" in node:
                found.add(node["word"])
                return
            taken.add((row, column))
            for r, c in (row - 1, column), (row + 1, column), (row, column - 1), (row, column + 1):
                search(r, c, node)
            taken.remove((row, column))

        for row in range(len(board)):
            for column in range(len(board[0])):
                search(row, column, root)
        return list(found)
