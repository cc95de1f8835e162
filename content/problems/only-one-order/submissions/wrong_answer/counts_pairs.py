# Wrong: assumes that any n - 1 or more dependencies fix the order.
class Solution:
    def has_only_one_order(self, n: int, dependencies: list[list[int]]) -> bool:
        return len(dependencies) >= n - 1
