class Solution {
public:
    ListNode* removeFromEnd(ListNode* head, int k) {
        ListNode dummy(0, head); // because the head may be removed
        ListNode* ahead = head;
        for (int i = 0; i < k; i++) {
            ahead = ahead->next;
        }
        ListNode* before = &dummy;
        while (ahead) {
            ahead = ahead->next;
            before = before->next;
        }
        before->next = before->next->next;
        return dummy.next;
    }
};
