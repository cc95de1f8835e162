from collections import deque
from itertools import permutations


class Solution:
    def tower_moves(self, crates: int, source: int, target: int) -> list[list[int]]:
        # A state lists the stack of each crate, lightest first.
        def top(state: tuple[int, ...], stack: int) -> int:
            return state.index(stack) if stack in state else crates

        start = (source,) * crates
        reached = {start: (start, [])}  # the state before, and the move from there
        queue = deque([start])
        while queue:
            state = queue.popleft()
            for origin, destination in permutations((1, 2, 3), 2):
                crate = top(state, origin)
                if crate < top(state, destination):
                    after = state[:crate] + (destination,) + state[crate + 1 :]
                    if after not in reached:
                        reached[after] = (state, [origin, destination])
                        queue.append(after)

        moves = []
        state = (target,) * crates
        while state != start:
            state, move = reached[state]
            moves.append(move)
        return moves[::-1]
