// Compares Integer objects with !=, which only works for small values.
class Solution {
    ListNode deleteDuplicates(ListNode head) {
        ListNode dummy = new ListNode();
        ListNode last = dummy;
        Integer previous = null;
        for (ListNode node = head; node != null; node = node.next) {
            Integer value = node.val;
            if (value != previous) {
                last.next = new ListNode(value);
                last = last.next;
            }
            previous = value;
        }
        return dummy.next;
    }
}
