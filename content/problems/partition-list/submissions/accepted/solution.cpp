class Solution {
public:
    ListNode* partition(ListNode* head, int x) {
        ListNode lowDummy;
        ListNode highDummy;
        ListNode* low = &lowDummy;
        ListNode* high = &highDummy;
        for (ListNode* node = head; node; node = node->next) {
            if (node->val < x) {
                low->next = node;
                low = node;
            } else {
                high->next = node;
                high = node;
            }
        }
        high->next = nullptr; // it may still point into the low list
        low->next = highDummy.next;
        return lowDummy.next;
    }
};
