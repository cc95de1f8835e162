class Solution {
public:
    ListNode* removeElements(ListNode* head, int val) {
        ListNode dummy(0, head);
        ListNode* last = &dummy;
        while (last->next) {
            if (last->next->val == val) {
                last->next = last->next->next;
            } else {
                last = last->next;
            }
        }
        return dummy.next;
    }
};
