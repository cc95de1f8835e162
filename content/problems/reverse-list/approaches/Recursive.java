/// Reverses the rest of the list, then appends the head to it.
class Solution {
    ListNode reverseList(ListNode head) {
        if (head == null || head.next == null) {
            return head;
        }
        ListNode reversedPart = reverseList(head.next);
        head.next.next = head;
        head.next = null;
        return reversedPart;
    }
}
