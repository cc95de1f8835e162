import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

// Wrong: moves the correct nodes to the front, but reverses the rest of the list.
class Solution {
    ListNode rotateRight(ListNode head, int k) {
        List<Integer> values = new ArrayList<>();
        for (ListNode node = head; node != null; node = node.next) {
            values.add(node.val);
        }
        if (values.isEmpty()) {
            return null;
        }
        Collections.reverse(values);
        Collections.reverse(values.subList(0, k % values.size()));
        ListNode result = null;
        for (int value : values.reversed()) {
            result = new ListNode(value, result);
        }
        return result;
    }
}
