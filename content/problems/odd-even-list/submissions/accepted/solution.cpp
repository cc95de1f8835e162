class Solution {
public:
    ListNode* oddEvenList(ListNode* head) {
        if (!head) {
            return nullptr;
        }
        ListNode* odd = head;
        ListNode* firstEven = head->next;
        ListNode* even = firstEven;
        while (even && even->next) {
            odd->next = even->next;
            odd = odd->next;
            even->next = odd->next;
            even = even->next;
        }
        odd->next = firstEven;
        return head;
    }
};
