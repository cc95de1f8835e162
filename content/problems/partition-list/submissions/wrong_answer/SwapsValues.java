// Wrong: doesn't preserve the order of the values that are at least `x`.
class Solution {
    ListNode partition(ListNode head, int x) {
        ListNode boundary = head;
        for (ListNode node = head; node != null; node = node.next) {
            if (node.val < x) {
                int value = node.val;
                node.val = boundary.val;
                boundary.val = value;
                boundary = boundary.next;
            }
        }
        return head;
    }
}
