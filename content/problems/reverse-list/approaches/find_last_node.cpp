class Solution {
public:
    ListNode* reverseList(ListNode* head) {
        ListNode remaining(0, head);
        ListNode dummy;
        ListNode* tail = &dummy;
        while (remaining.next) {
            ListNode* beforeLast = &remaining;
            while (beforeLast->next->next) {
                beforeLast = beforeLast->next;
            }
            tail->next = beforeLast->next;
            tail = tail->next;
            beforeLast->next = nullptr;
        }
        return dummy.next;
    }
};
