// Follow-up: starts again from the head after each removal, which takes up to n²/4 steps.
class Solution {
    ListNode removeElements(ListNode head, int val) {
        ListNode dummy = new ListNode();
        dummy.next = head;
        while (true) {
            ListNode last = dummy;
            while (last.next != null && last.next.val != val) {
                last = last.next;
            }
            if (last.next == null) {
                return dummy.next;
            }
            last.next = last.next.next;
        }
    }
}
