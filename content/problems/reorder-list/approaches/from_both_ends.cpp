class Solution {
public:
    void reorderList(ListNode* head) {
        deque<ListNode*> left;
        for (ListNode* node = head->next; node; node = node->next) {
            left.push_back(node);
        }
        ListNode* tail = head;
        for (bool fromBack = true; !left.empty(); fromBack = !fromBack) {
            if (fromBack) {
                tail->next = left.back();
                left.pop_back();
            } else {
                tail->next = left.front();
                left.pop_front();
            }
            tail = tail->next;
        }
        tail->next = nullptr;
    }
};
