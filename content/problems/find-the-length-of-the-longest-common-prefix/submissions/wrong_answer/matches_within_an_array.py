# Wrong: also compares the numbers in `arr2` with each other.
class Solution:
    def longest_common_prefix(self, arr1: list[int], arr2: list[int]) -> int:
        prefixes = set()
        for number in arr1:
            while number > 0:
                prefixes.add(number)
                number //= 10
        longest = 0
        for number in arr2:
            shared = 0
            while number > 0:
                if number in prefixes:
                    shared += 1
                prefixes.add(number)
                number //= 10
            longest = max(longest, shared)
        return longest
