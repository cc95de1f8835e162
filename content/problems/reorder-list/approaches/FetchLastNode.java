class Solution {
    void reorderList(ListNode head) {
        ListNode first = head;
        while (first != null && first.next != null && first.next.next != null) {
            ListNode beforeLast = first;
            while (beforeLast.next.next != null) {
                beforeLast = beforeLast.next;
            }
            ListNode last = beforeLast.next;
            beforeLast.next = null;
            last.next = first.next;
            first.next = last;
            first = last.next;
        }
    }
}
