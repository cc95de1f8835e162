# Wrong: skips the rest of a list after finding an empty list inside it.
class Solution:
    def depth_sum(self, nested_list: list[NestedInteger]) -> int:
        def weighted_sum(elements: list[NestedInteger], depth: int) -> int:
            total = 0
            for element in elements:
                if element.is_integer():
                    total += element.get_integer() * depth
                elif not element.get_list():
                    break
                else:
                    total += weighted_sum(element.get_list(), depth + 1)
            return total

        return weighted_sum(nested_list, 1)
