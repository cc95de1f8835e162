# Wrong: doesn't count the first digit of a shared prefix when it's 1.
class Solution:
    def longest_common_prefix(self, arr1: list[int], arr2: list[int]) -> int:
        prefixes = set()
        for number in arr1:
            while number > 1:
                prefixes.add(number)
                number //= 10
        longest = 0
        for number in arr2:
            shared = 0
            while number > 1:
                if number in prefixes:
                    shared += 1
                number //= 10
            longest = max(longest, shared)
        return longest
