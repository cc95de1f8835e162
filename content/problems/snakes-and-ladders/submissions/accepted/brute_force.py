class Solution:
    def snakes_and_ladders(self, board: list[list[int]]) -> int:
        last = len(board) ** 2
        jumps = [-1]
        for i, row in enumerate(reversed(board)):
            jumps += row if i % 2 == 0 else row[::-1]
        ends = [square if jump == -1 else jump for square, jump in enumerate(jumps)]
        moves = [last] * last + [0]  # from each square to the finish
        for _ in range(last):
            for square in range(1, last):
                for end in ends[square + 1 : square + 7]:
                    moves[square] = min(moves[square], 1 + moves[end])
        return -1 if moves[1] == last else moves[1]
