// Wrong: runs past the end of the list when the last group has fewer than `k` nodes.
class Solution {
    ListNode reverseKGroup(ListNode head, int k) {
        ListNode front = new ListNode(0, head);
        ListNode before = front;
        while (before.next != null) {
            ListNode first = before.next;
            ListNode reversed = null;
            ListNode node = first;
            for (int i = 0; i < k; i++) {
                ListNode next = node.next;
                node.next = reversed;
                reversed = node;
                node = next;
            }
            before.next = reversed;
            first.next = node;
            before = first;
        }
        return front.next;
    }
}
