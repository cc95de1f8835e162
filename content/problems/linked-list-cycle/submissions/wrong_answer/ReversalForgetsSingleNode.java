// Wrong: reports a cycle for a single node that doesn't have one.
class Solution {
    boolean hasCycle(ListNode head) {
        ListNode reversed = null;
        ListNode node = head;
        while (node != null) {
            ListNode next = node.next;
            node.next = reversed;
            reversed = node;
            node = next;
        }
        return head != null && reversed == head;
    }
}
