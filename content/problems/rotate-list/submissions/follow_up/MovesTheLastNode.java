// Follow-up: walks to the last node for each of the k % n steps, which takes up to n² steps.
class Solution {
    ListNode rotateRight(ListNode head, int k) {
        if (head == null || head.next == null) {
            return head;
        }
        int length = 0;
        for (ListNode node = head; node != null; node = node.next) {
            length++;
        }
        for (int i = 0; i < k % length; i++) {
            ListNode node = head;
            while (node.next.next != null) {
                node = node.next;
            }
            node.next.next = head;
            head = node.next;
            node.next = null;
        }
        return head;
    }
}
