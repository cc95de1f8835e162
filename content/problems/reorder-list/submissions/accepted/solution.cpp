class Solution {
public:
    void reorderList(ListNode* head) {
        ListNode* middle = head;
        for (ListNode* fast = head; fast && fast->next; fast = fast->next->next) {
            middle = middle->next;
        }
        ListNode* back = reversed(middle->next);
        middle->next = nullptr; // otherwise the list would have a cycle
        for (ListNode* front = head; back;) {
            ListNode* nextBack = back->next;
            back->next = front->next;
            front->next = back;
            front = back->next;
            back = nextBack;
        }
    }

private:
    static ListNode* reversed(ListNode* node) {
        ListNode* done = nullptr;
        while (node) {
            ListNode* next = node->next;
            node->next = done;
            done = node;
            node = next;
        }
        return done;
    }
};
