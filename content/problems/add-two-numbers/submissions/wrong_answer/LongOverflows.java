// Wrong: converts both numbers to 64-bit integers, which overflow.
class Solution {
    ListNode addTwoNumbers(ListNode l1, ListNode l2) {
        long sum = Math.abs(number(l1) + number(l2));
        ListNode head = null;
        for (char digit : Long.toString(sum).toCharArray()) {
            head = new ListNode(Character.digit(digit, 10), head);
        }
        return head;
    }

    private long number(ListNode list) {
        long number = 0;
        long place = 1;
        for (ListNode node = list; node != null; node = node.next) {
            number += node.val * place;
            place *= 10;
        }
        return number;
    }
}
