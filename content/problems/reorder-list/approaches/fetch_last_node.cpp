class Solution {
public:
    void reorderList(ListNode* head) {
        ListNode* first = head;
        while (first && first->next && first->next->next) {
            ListNode* beforeLast = first;
            while (beforeLast->next->next) {
                beforeLast = beforeLast->next;
            }
            ListNode* last = beforeLast->next;
            beforeLast->next = nullptr;
            last->next = first->next;
            first->next = last;
            first = last->next;
        }
    }
};
