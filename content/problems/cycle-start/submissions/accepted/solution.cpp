class Solution {
public:
    ListNode* detectCycle(ListNode* head) {
        ListNode* slow = head;
        ListNode* fast = head;
        do {
            if (!fast || !fast->next) {
                return nullptr;
            }
            slow = slow->next;
            fast = fast->next->next;
        } while (slow != fast);
        // Floyd: the distance from the head to the start of the cycle equals the distance from the
        // meeting point to the start, except for full rounds.
        for (ListNode* node = head; node != slow; node = node->next) {
            slow = slow->next;
        }
        return slow;
    }
};
