# Wrong: returns the results in descending order when `a` is 0.
class Solution:
    def sort_transformed_array(self, nums: list[int], a: int, b: int, c: int) -> list[int]:
        values = [a * x * x + b * x + c for x in nums]
        choose = max if a > 0 else min
        result = []
        left, right = 0, len(values) - 1
        while left <= right:
            taken = choose(values[left], values[right])
            result.append(taken)
            if taken == values[left]:
                left += 1
            else:
                right -= 1
        return result[::-1] if a >= 0 else result
