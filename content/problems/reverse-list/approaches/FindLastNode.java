class Solution {
    ListNode reverseList(ListNode head) {
        ListNode remaining = new ListNode(0, head);
        ListNode dummy = new ListNode();
        ListNode tail = dummy;
        while (remaining.next != null) {
            ListNode beforeLast = remaining;
            while (beforeLast.next.next != null) {
                beforeLast = beforeLast.next;
            }
            tail.next = beforeLast.next;
            tail = tail.next;
            beforeLast.next = null;
        }
        return dummy.next;
    }
}
