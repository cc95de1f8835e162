// Wrong: rotates left instead of right.
class Solution {
    ListNode rotateRight(ListNode head, int k) {
        if (head == null) {
            return null;
        }
        int length = 1;
        ListNode tail = head;
        while (tail.next != null) {
            tail = tail.next;
            length++;
        }
        tail.next = head;
        for (int i = 0; i < k % length; i++) {
            tail = tail.next;
        }
        ListNode first = tail.next;
        tail.next = null;
        return first;
    }
}
