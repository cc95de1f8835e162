// Wrong: loses the rest of `list2` when `list1` runs out.
class Solution {
    ListNode mergeTwoLists(ListNode list1, ListNode list2) {
        ListNode front = new ListNode();
        ListNode tail = front;
        while (list1 != null && list2 != null) {
            if (list1.val <= list2.val) {
                tail.next = list1;
                list1 = list1.next;
            } else {
                tail.next = list2;
                list2 = list2.next;
            }
            tail = tail.next;
        }
        tail.next = list1;
        return front.next;
    }
}
