class Solution:
    def total_fruit(self, fruits: list[int]) -> int:
        longest = 0
        for start in range(len(fruits)):
            types = set()
            for end in range(start, len(fruits)):
                types.add(fruits[end])
                if len(types) > 2:
                    break
                longest = max(longest, end - start + 1)
        return longest
