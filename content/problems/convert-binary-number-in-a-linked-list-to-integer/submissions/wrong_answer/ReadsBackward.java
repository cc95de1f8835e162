// Wrong: treats the head as the least significant digit.
class Solution {
    int getDecimalValue(ListNode head) {
        int number = 0;
        int weight = 1;
        for (ListNode node = head; node != null; node = node.next) {
            number += weight * node.val;
            weight *= 2;
        }
        return number;
    }
}
