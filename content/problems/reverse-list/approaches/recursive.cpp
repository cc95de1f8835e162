class Solution {
public:
    // Reverses the rest of the list, then appends the head to it.
    ListNode* reverseList(ListNode* head) {
        if (!head || !head->next) {
            return head;
        }
        ListNode* reversedPart = reverseList(head->next);
        head->next->next = head;
        head->next = nullptr;
        return reversedPart;
    }
};
