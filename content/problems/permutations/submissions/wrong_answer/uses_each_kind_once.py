# Wrong: uses each distinct value only once, even if it appears several times.
class Solution:
    def permute_unique(self, nums: list[int]) -> list[list[int]]:
        kinds = sorted(set(nums))
        orders: list[list[int]] = []

        def fill(order: list[int]) -> None:
            if len(order) == len(kinds):
                orders.append(order)
                return
            for num in kinds:
                if num not in order:
                    fill([*order, num])

        fill([])
        return orders
