class Solution:
    def permute_unique(self, nums: list[int]) -> list[list[int]]:
        order = sorted(nums)
        orders = [order.copy()]
        while self._advance(order):
            orders.append(order.copy())
        return orders

    def _advance(self, order: list[int]) -> bool:
        """Turns order into the next permutation. Returns False if there is none."""
        pivot = len(order) - 2
        while pivot >= 0 and order[pivot] >= order[pivot + 1]:
            pivot -= 1
        if pivot < 0:
            return False
        larger = len(order) - 1  # the numbers after the pivot are in descending order
        while order[larger] <= order[pivot]:
            larger -= 1
        order[pivot], order[larger] = order[larger], order[pivot]
        order[pivot + 1 :] = reversed(order[pivot + 1 :])
        return True
