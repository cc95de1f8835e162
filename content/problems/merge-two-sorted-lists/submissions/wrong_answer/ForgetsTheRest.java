// Wrong: stops when one list runs out, and loses the rest of the other.
class Solution {
    ListNode mergeTwoLists(ListNode list1, ListNode list2) {
        ListNode front = new ListNode();
        ListNode tail = front;
        while (list1 != null && list2 != null) {
            if (list1.val <= list2.val) {
                tail.next = new ListNode(list1.val);
                list1 = list1.next;
            } else {
                tail.next = new ListNode(list2.val);
                list2 = list2.next;
            }
            tail = tail.next;
        }
        return front.next;
    }
}
