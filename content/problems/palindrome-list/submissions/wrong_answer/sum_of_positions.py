# Wrong: only checks that each value's positions average out to the middle, so it accepts
# `[1,2,2,2,1,1,2]`.
from collections import defaultdict
class Solution:
    def isPalindrome(self, head):
        # the positions of each value must be balanced around the middle
        count, total, n = defaultdict(int), defaultdict(int), 0
        while head:
            count[head.val] += 1
            total[head.val] += n
            n += 1
            head = head.next
        return all(2 * total[v] == count[v] * (n - 1) for v in count)
