class Solution {
public:
    bool isPalindrome(ListNode* head) {
        ListNode* reversed = nullptr; // the first half, reversed
        ListNode* rest = head;
        ListNode* fast = head;
        while (fast && fast->next) {
            fast = fast->next->next;
            ListNode* next = rest->next;
            rest->next = reversed;
            reversed = rest;
            rest = next;
        }
        if (fast) { // skip the middle node
            rest = rest->next;
        }
        for (; rest; rest = rest->next, reversed = reversed->next) {
            if (rest->val != reversed->val) {
                return false;
            }
        }
        return true;
    }
};
