# Wrong: skips the innermost layer when it's a single row or column.
class Solution:
    def spiral_order(self, matrix: list[list[int]]) -> list[int]:
        order = []
        rows, columns = len(matrix), len(matrix[0])
        for layer in range(min(rows, columns) // 2):
            bottom, right = rows - 1 - layer, columns - 1 - layer
            order += [matrix[layer][column] for column in range(layer, right)]
            order += [matrix[row][right] for row in range(layer, bottom)]
            order += [matrix[bottom][column] for column in range(right, layer, -1)]
            order += [matrix[row][layer] for row in range(bottom, layer, -1)]
        return order
