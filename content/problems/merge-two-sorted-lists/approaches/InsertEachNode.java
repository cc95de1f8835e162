class Solution {
    ListNode mergeTwoLists(ListNode list1, ListNode list2) {
        ListNode dummy = new ListNode(0, list1);
        while (list2 != null) {
            ListNode node = list2;
            list2 = list2.next;
            ListNode before = dummy;
            while (before.next != null && before.next.val <= node.val) {
                before = before.next;
            }
            node.next = before.next;
            before.next = node;
        }
        return dummy.next;
    }
}
