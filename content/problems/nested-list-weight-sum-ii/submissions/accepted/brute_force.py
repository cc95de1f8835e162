class Solution:
    def depth_sum_inverse(self, nested_list: list[NestedInteger]) -> int:
        def max_depth(elements: list[NestedInteger]) -> int:
            lists = (element.get_list() for element in elements if not element.is_integer())
            return 1 + max(map(max_depth, lists), default=0)

        def weighted_sum(elements: list[NestedInteger], weight: int) -> int:
            total = 0
            for element in elements:
                if element.is_integer():
                    total += element.get_integer() * weight
                else:
                    total += weighted_sum(element.get_list(), weight - 1)
            return total

        return weighted_sum(nested_list, max_depth(nested_list))
