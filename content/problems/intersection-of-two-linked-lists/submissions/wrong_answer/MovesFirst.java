// Wrong: skips the first node when both lists have the same head.
class Solution {
    ListNode getIntersectionNode(ListNode headA, ListNode headB) {
        ListNode first = headA;
        ListNode second = headB;
        do {
            first = first == null ? headB : first.next;
            second = second == null ? headA : second.next;
        } while (first != second);
        return first;
    }
}
