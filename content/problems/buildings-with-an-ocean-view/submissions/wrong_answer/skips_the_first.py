# Wrong: never checks whether the first building can see over the others.
class Solution:
    def find_buildings(self, heights):
        views = [len(heights) - 1]
        for i in range(len(heights) - 2, 0, -1):
            if heights[i] > heights[views[-1]]:
                views.append(i)
        return views[::-1]
