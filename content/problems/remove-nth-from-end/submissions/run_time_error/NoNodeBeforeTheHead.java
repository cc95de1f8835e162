// Wrong: crashes when the node to remove is the head.
class Solution {
    ListNode removeNthFromEnd(ListNode head, int n) {
        ListNode ahead = head;
        for (int i = 0; i < n; i++) {
            ahead = ahead.next;
        }
        ListNode before = head;
        while (ahead.next != null) {
            ahead = ahead.next;
            before = before.next;
        }
        before.next = before.next.next;
        return head;
    }
}
