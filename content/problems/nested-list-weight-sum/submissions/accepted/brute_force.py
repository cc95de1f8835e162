MAX_DEPTH = 50


class Solution:
    def depth_sum(self, nested_list: list[NestedInteger]) -> int:
        def sum_at(elements: list[NestedInteger], depth: int) -> int:
            total = 0
            for element in elements:
                if not element.is_integer():
                    total += sum_at(element.get_list(), depth - 1)
                elif depth == 1:
                    total += element.get_integer()
            return total

        return sum(depth * sum_at(nested_list, depth) for depth in range(1, MAX_DEPTH + 1))
