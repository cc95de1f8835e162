// Wrong: never adds a digit to the result, so it always returns 0.
class Solution {
    int getDecimalValue(ListNode head) {
        int number = 0;
        for (ListNode node = head; node != null; node = node.next) {
            number = number << 1 + node.val;
        }
        return number;
    }
}
