from heapq import heapify, heappop, heappush


# Wrong: crashes when it has to break a tie between two nodes with equal values.
class Solution:
    def merge_k_lists(self, lists: list[ListNode | None]) -> ListNode | None:
        fronts = [(head.val, head) for head in lists if head]
        heapify(fronts)
        before = tail = ListNode()
        while fronts:
            _, tail.next = heappop(fronts)
            tail = tail.next
            if tail.next:
                heappush(fronts, (tail.next.val, tail.next))
        return before.next
