// Wrong: never removes the head.
class Solution {
    ListNode removeElements(ListNode head, int val) {
        ListNode node = head;
        while (node != null && node.next != null) {
            if (node.next.val == val) {
                node.next = node.next.next;
            } else {
                node = node.next;
            }
        }
        return head;
    }
}
