# Wrong: gives a child at least as many candies as a left neighbor with the same rating.
class Solution:
    def candy(self, ratings: list[int]) -> int:
        candies = [1] * len(ratings)
        for i in range(1, len(ratings)):
            if ratings[i] > ratings[i - 1]:
                candies[i] = candies[i - 1] + 1
            elif ratings[i] == ratings[i - 1]:
                candies[i] = candies[i - 1]
        for i in reversed(range(len(ratings) - 1)):
            if ratings[i] > ratings[i + 1]:
                candies[i] = max(candies[i], candies[i + 1] + 1)
        return sum(candies)
