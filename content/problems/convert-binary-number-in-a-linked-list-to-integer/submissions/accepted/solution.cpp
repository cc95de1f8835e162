class Solution {
public:
    int getDecimalValue(ListNode* head) {
        int number = 0;
        for (ListNode* node = head; node; node = node->next) {
            number = 2 * number + node->val;
        }
        return number;
    }
};
