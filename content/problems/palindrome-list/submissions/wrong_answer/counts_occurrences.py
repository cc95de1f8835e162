from collections import Counter


# Wrong: checks whether the values can be rearranged into a palindrome, not whether they already
# form one.
class Solution:
    def is_palindrome(self, head: ListNode | None) -> bool:
        counts: Counter[int] = Counter()
        while head:
            counts[head.val] += 1
            head = head.next
        return sum(count % 2 for count in counts.values()) <= 1
