class Solution:
    def candy(self, ratings: list[int]) -> int:
        """Fixes violations until none are left."""
        candies = [1] * len(ratings)
        changed = True
        while changed:
            changed = False
            for i in range(1, len(ratings)):
                for higher, lower in ((i, i - 1), (i - 1, i)):
                    if ratings[higher] > ratings[lower] and candies[higher] <= candies[lower]:
                        candies[higher] = candies[lower] + 1
                        changed = True
        return sum(candies)
