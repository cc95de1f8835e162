// Follow-up: walks from the head to each of the two nodes it swaps, which takes about n²/2 steps.
class Solution {
    ListNode reverseBetween(ListNode head, int left, int right) {
        while (left < right) {
            ListNode first = nodeAt(head, left);
            ListNode last = nodeAt(head, right);
            int value = first.val;
            first.val = last.val;
            last.val = value;
            left++;
            right--;
        }
        return head;
    }

    private ListNode nodeAt(ListNode head, int position) {
        ListNode node = head;
        for (int i = 1; i < position; i++) {
            node = node.next;
        }
        return node;
    }
}
