# Wrong: alternates between the two lists without comparing their values.
class Solution:
    def merge_two_lists(self, list1: ListNode | None, list2: ListNode | None) -> ListNode | None:
        dummy = tail = ListNode()
        while list1 and list2:
            tail.next = list1
            tail = list1
            list1, list2 = list2, list1.next
        tail.next = list1 or list2
        return dummy.next
