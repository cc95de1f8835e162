# Wrong: misses a match that starts inside a failed partial match.
class Solution:
    def str_str(self, haystack, needle):
        matched = 0
        for i, letter in enumerate(haystack):
            if letter != needle[matched]:
                matched = 0
            if letter == needle[matched]:
                matched += 1
            if matched == len(needle):
                return i - matched + 1
        return -1
