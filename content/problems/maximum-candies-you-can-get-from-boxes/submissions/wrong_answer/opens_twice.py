# Wrong: opens a box again when it finds a second key to it.
from collections import deque


class Solution:
    def max_candies(
        self,
        status: list[int],
        candies: list[int],
        keys: list[list[int]],
        contained_boxes: list[list[int]],
        initial_boxes: list[int],
    ) -> int:
        found = set(initial_boxes)
        ready = deque(box for box in initial_boxes if status[box])
        total = 0
        while ready:
            box = ready.popleft()
            total += candies[box]
            while keys[box]:
                key = keys[box].pop()
                if key in found and not status[key]:
                    ready.append(key)
                else:
                    status[key] = 1
            for inner in contained_boxes[box]:
                found.add(inner)
                if status[inner]:
                    ready.append(inner)
        return total
