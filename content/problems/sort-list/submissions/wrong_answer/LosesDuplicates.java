import java.util.TreeSet;

// Wrong: drops duplicate values.
class Solution {
    ListNode sortList(ListNode head) {
        TreeSet<Integer> values = new TreeSet<>();
        for (ListNode node = head; node != null; node = node.next) {
            values.add(node.val);
        }
        ListNode result = null;
        for (int value : values.descendingSet()) {
            result = new ListNode(value, result);
        }
        return result;
    }
}
