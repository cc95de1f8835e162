class Solution {
public:
    ListNode* removeNthFromEnd(ListNode* head, int n) {
        ListNode dummy(0, head);
        ListNode* before = &dummy;
        while (countAfter(before->next) != n - 1) {
            before = before->next;
        }
        before->next = before->next->next;
        return dummy.next;
    }

private:
    static int countAfter(ListNode* node) {
        int count = 0;
        while (node->next) {
            count++;
            node = node->next;
        }
        return count;
    }
};
