# Wrong: weights each integer by its own list's height, although another branch may be deeper.
class Solution:
    def depth_sum_inverse(self, nested_list):
        def visit(elements):
            height, own, total = 1, 0, 0
            for element in elements:
                if element.is_integer():
                    own += element.get_integer()
                else:
                    inner_height, inner_total = visit(element.get_list())
                    height = max(height, inner_height + 1)
                    total += inner_total
            return height, total + own * height

        return visit(nested_list)[1]
