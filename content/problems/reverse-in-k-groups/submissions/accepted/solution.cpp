class Solution {
public:
    ListNode* reverseKGroup(ListNode* head, int k) {
        ListNode dummy(0, head);
        ListNode* before = &dummy;
        while (ListNode* last = advance(before, k)) {
            ListNode* first = before->next;
            before->next = reverse(first, last->next);
            before = first;
        }
        return dummy.next;
    }

private:
    // The node k steps after this one, or null if the list is too short.
    static ListNode* advance(ListNode* node, int k) {
        for (int i = 0; i < k && node; i++) {
            node = node->next;
        }
        return node;
    }

    // Reverses the nodes from `node` up to `rest`, which follows the reversed part.
    static ListNode* reverse(ListNode* node, ListNode* rest) {
        ListNode* reversed = rest;
        while (node != rest) {
            ListNode* next = node->next;
            node->next = reversed;
            reversed = node;
            node = next;
        }
        return reversed;
    }
};
