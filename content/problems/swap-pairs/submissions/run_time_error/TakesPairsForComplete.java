// Wrong: runs past the end of a list with an odd number of nodes.
class Solution {
    ListNode swapPairs(ListNode head) {
        for (ListNode node = head; node != null; node = node.next.next) {
            int kept = node.val;
            node.val = node.next.val;
            node.next.val = kept;
        }
        return head;
    }
}
