import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;

// Wrong: crashes when one of the lists is empty.
class Solution {
    ListNode mergeKLists(ListNode[] lists) {
        var fronts = new PriorityQueue<ListNode>(Comparator.comparingInt(node -> node.val));
        fronts.addAll(Arrays.asList(lists));
        ListNode before = new ListNode();
        ListNode tail = before;
        while (!fronts.isEmpty()) {
            tail.next = fronts.remove();
            tail = tail.next;
            if (tail.next != null) {
                fronts.add(tail.next);
            }
        }
        return before.next;
    }
}
