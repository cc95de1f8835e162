# Wrong: doesn't count levels that contain only lists when it computes the weights.
class Solution:
    def depth_sum_inverse(self, nested_list: list[NestedInteger]) -> int:
        total = 0
        running_sum = 0
        level = nested_list
        while level:
            next_level = []
            for element in level:
                if element.is_integer():
                    running_sum += element.get_integer()
                else:
                    next_level.extend(element.get_list())
            if any(element.is_integer() for element in level):
                total += running_sum
            level = next_level
        return total
