import java.util.ArrayList;
import java.util.List;

class Solution {
    ListNode mergeKLists(ListNode[] lists) {
        List<ListNode> heads = new ArrayList<>();
        for (ListNode head : lists) {
            if (head != null) {
                heads.add(head);
            }
        }
        ListNode dummy = new ListNode();
        ListNode tail = dummy;
        while (!heads.isEmpty()) {
            int smallest = 0;
            for (int i = 1; i < heads.size(); i++) {
                if (heads.get(i).val < heads.get(smallest).val) {
                    smallest = i;
                }
            }
            tail.next = heads.get(smallest);
            tail = tail.next;
            if (tail.next != null) {
                heads.set(smallest, tail.next);
            } else {
                heads.remove(smallest);
            }
        }
        return dummy.next;
    }
}
