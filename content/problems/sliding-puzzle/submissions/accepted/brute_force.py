NEIGHBORS = [[1, 3], [0, 2, 4], [1, 5], [0, 4], [1, 3, 5], [2, 4]]


class Solution:
    def sliding_puzzle(self, board: list[list[int]]) -> int:
        best: dict[tuple[int, ...], int] = {}

        # Revisits a board whenever it finds a shorter path there.
        def explore(state: tuple[int, ...], moves: int) -> None:
            if state in best and best[state] <= moves:
                return
            best[state] = moves
            gap = state.index(0)
            for cell in NEIGHBORS[gap]:
                tiles = list(state)
                tiles[gap], tiles[cell] = tiles[cell], 0
                explore(tuple(tiles), moves + 1)

        explore(tuple(board[0] + board[1]), 0)
        return best.get((1, 2, 3, 4, 5, 0), -1)
