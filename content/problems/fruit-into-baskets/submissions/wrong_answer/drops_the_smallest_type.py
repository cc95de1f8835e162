# Wrong: drops the lowest-numbered type instead of the least recently seen one when a third type
# appears.
class Solution:
    def total_fruit(self, fruits: list[int]) -> int:
        last, left, longest = {}, 0, 0
        for right, fruit in enumerate(fruits):
            last[fruit] = right
            if len(last) > 2:
                left = last.pop(min(last)) + 1
            longest = max(longest, right - left + 1)
        return longest
