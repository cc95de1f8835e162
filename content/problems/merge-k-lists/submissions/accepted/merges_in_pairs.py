class Solution:
    def merge_k_lists(self, lists: list[ListNode | None]) -> ListNode | None:
        while len(lists) > 1:
            half = (len(lists) + 1) // 2  # if the number is odd, the middle list waits
            for i in range(half, len(lists)):
                lists[i - half] = self._merge(lists[i - half], lists[i])
            del lists[half:]
        return lists[0] if lists else None

    def _merge(self, first: ListNode | None, second: ListNode | None) -> ListNode | None:
        dummy = end = ListNode(0)
        while first and second:
            if first.val <= second.val:
                end.next, first = first, first.next
            else:
                end.next, second = second, second.next
            end = end.next
        end.next = first or second
        return dummy.next
