class Solution {
public:
    ListNode* sortList(ListNode* head) {
        if (!head || !head->next) {
            return head;
        }
        ListNode* middle = head;
        for (ListNode* fast = head->next; fast && fast->next; fast = fast->next->next) {
            middle = middle->next;
        }
        ListNode* secondHalf = middle->next;
        middle->next = nullptr;
        return merge(sortList(head), sortList(secondHalf));
    }

private:
    static ListNode* merge(ListNode* first, ListNode* second) {
        ListNode dummy;
        ListNode* tail = &dummy;
        while (first && second) {
            if (first->val <= second->val) {
                tail->next = first;
                first = first->next;
            } else {
                tail->next = second;
                second = second->next;
            }
            tail = tail->next;
        }
        tail->next = first ? first : second;
        return dummy.next;
    }
};
