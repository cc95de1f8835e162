// Wrong: returns the original head even if it was removed.
class Solution {
    ListNode removeElements(ListNode head, int val) {
        ListNode dummy = new ListNode();
        dummy.next = head;
        ListNode last = dummy;
        while (last.next != null) {
            if (last.next.val == val) {
                last.next = last.next.next;
            } else {
                last = last.next;
            }
        }
        return head;
    }
}
