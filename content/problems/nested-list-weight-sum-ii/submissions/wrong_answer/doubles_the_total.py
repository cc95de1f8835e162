# Wrong: doubles the weight with each level up instead of adding 1.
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
            total += total + running_sum
            running_sum = 0
            level = next_level
        return total
