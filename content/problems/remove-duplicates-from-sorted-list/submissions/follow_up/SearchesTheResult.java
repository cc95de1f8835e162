// Searches the whole result before appending a value, which takes up to n²/2 steps.
class Solution {
    ListNode deleteDuplicates(ListNode head) {
        ListNode dummy = new ListNode();
        for (ListNode node = head; node != null; node = node.next) {
            ListNode last = dummy;
            while (last.next != null && last.next.val != node.val) {
                last = last.next;
            }
            if (last.next == null) {
                last.next = new ListNode(node.val);
            }
        }
        return dummy.next;
    }
}
