class Solution {
    ListNode mergeKLists(ListNode[] lists) {
        if (lists.length == 0) {
            return null;
        }
        int count = lists.length;
        while (count > 1) {
            int half = (count + 1) / 2; // if the number is odd, the middle list waits
            for (int i = half; i < count; i++) {
                lists[i - half] = merge(lists[i - half], lists[i]);
            }
            count = half;
        }
        return lists[0];
    }

    private static ListNode merge(ListNode first, ListNode second) {
        ListNode dummy = new ListNode();
        ListNode end = dummy;
        while (first != null && second != null) {
            if (first.val <= second.val) {
                end.next = first;
                first = first.next;
            } else {
                end.next = second;
                second = second.next;
            }
            end = end.next;
        }
        end.next = first != null ? first : second;
        return dummy.next;
    }
}
