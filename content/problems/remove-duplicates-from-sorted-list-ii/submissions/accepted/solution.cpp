class Solution {
public:
    ListNode* deleteDuplicates(ListNode* head) {
        ListNode dummy(0, head);
        ListNode* kept = &dummy;
        while (kept->next) {
            ListNode* last = kept->next;
            while (last->next && last->next->val == last->val) {
                last = last->next;
            }
            if (last == kept->next) {
                kept = last;
            } else {
                kept->next = last->next;
            }
        }
        return dummy.next;
    }
};
