# Wrong: returns `false` when there's room for more than `n` flowers.
class Solution:
    def can_place_flowers(self, flowerbed: list[int], n: int) -> bool:
        planted = 0
        left_empty = True
        for i, plot in enumerate(flowerbed):
            right_empty = i == len(flowerbed) - 1 or flowerbed[i + 1] == 0
            if left_empty and plot == 0 and right_empty:
                planted += 1
                left_empty = False
            else:
                left_empty = plot == 0
        return planted == n
