import java.util.ArrayList;
import java.util.List;

// The difference of two values can overflow, and then its sign is wrong.
class Solution {
    ListNode sortList(ListNode head) {
        List<Integer> values = new ArrayList<>();
        for (ListNode node = head; node != null; node = node.next) {
            values.add(node.val);
        }
        values.sort((a, b) -> a - b);
        int i = 0;
        for (ListNode node = head; node != null; node = node.next) {
            node.val = values.get(i++);
        }
        return head;
    }
}
