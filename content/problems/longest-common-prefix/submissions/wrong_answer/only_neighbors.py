# Wrong: returns the common prefix of just the last two strings.
class Solution:
    def longest_common_prefix(self, strs: list[str]) -> str:
        prefix = strs[0]
        for previous, key in zip(strs, strs[1:]):
            shared = 0
            while shared < min(len(previous), len(key)) and previous[shared] == key[shared]:
                shared += 1
            prefix = key[:shared]
        return prefix
