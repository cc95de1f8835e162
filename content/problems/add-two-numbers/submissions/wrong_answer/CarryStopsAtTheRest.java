// Wrong: stops propagating the carry after the shorter list ends, which can leave a 10 in a node.
class Solution {
    ListNode addTwoNumbers(ListNode l1, ListNode l2) {
        ListNode front = new ListNode();
        ListNode tail = front;
        int carry = 0;
        while (l1 != null && l2 != null) {
            int sum = l1.val + l2.val + carry;
            carry = sum / 10;
            tail.next = new ListNode(sum % 10);
            tail = tail.next;
            l1 = l1.next;
            l2 = l2.next;
        }
        ListNode rest = l1 == null ? l2 : l1;
        if (rest == null) {
            tail.next = carry == 0 ? null : new ListNode(carry);
        } else {
            rest.val += carry;
            tail.next = rest;
        }
        return front.next;
    }
}
