class Solution:
    def longest_common_prefix(self, strs: list[str]) -> str:
        prefix = strs[0]
        while not all(word.startswith(prefix) for word in strs):
            prefix = prefix[:-1]
        return prefix
