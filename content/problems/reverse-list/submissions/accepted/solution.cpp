class Solution {
public:
    ListNode* reverseList(ListNode* head) {
        ListNode* reversed = nullptr;
        ListNode* node = head;
        while (node) {
            ListNode* next = node->next;
            node->next = reversed;
            reversed = node;
            node = next;
        }
        return reversed;
    }
};
