# Wrong: lets each building block the view of at most one other building.
class Solution:
    def find_buildings(self, heights):
        stack = []
        for i, height in enumerate(heights):
            if stack and heights[stack[-1]] <= height:
                stack.pop()
            stack.append(i)
        return stack
