// Wrong: removes the second node when it should remove the head.
class Solution {
    ListNode removeNthFromEnd(ListNode head, int n) {
        if (head.next == null) {
            return null;
        }
        int length = 0;
        for (ListNode node = head; node != null; node = node.next) {
            length++;
        }
        ListNode before = head;
        for (int step = 1; step < length - n; step++) {
            before = before.next;
        }
        before.next = before.next.next;
        return head;
    }
}
