class Solution:
    def is_robot_bounded(self, instructions: str) -> bool:
        x, y = 0, 0
        dx, dy = 0, 1
        for instruction in instructions * 4:
            if instruction == "G":
                x, y = x + dx, y + dy
            elif instruction == "R":
                dx, dy = dy, -dx
            else:
                dx, dy = -dy, dx
        return x == 0 and y == 0
