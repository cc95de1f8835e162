class Solution {
public:
    ListNode* rotateRight(ListNode* head, int k) {
        if (!head) {
            return nullptr;
        }
        int length = 1;
        ListNode* tail = head;
        while (tail->next) {
            tail = tail->next;
            length++;
        }
        tail->next = head; // closes the ring
        for (int i = k % length; i < length; i++) {
            tail = tail->next;
        }
        ListNode* first = tail->next;
        tail->next = nullptr;
        return first;
    }
};
