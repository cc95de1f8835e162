class Solution {
public:
    ListNode* mergeKLists(vector<ListNode*>& lists) {
        while (lists.size() > 1) {
            int half = (lists.size() + 1) / 2; // if the number is odd, the middle list waits
            for (int i = half; i < ssize(lists); i++) {
                lists[i - half] = merge(lists[i - half], lists[i]);
            }
            lists.resize(half);
        }
        return lists.empty() ? nullptr : lists[0];
    }

private:
    static ListNode* merge(ListNode* first, ListNode* second) {
        ListNode dummy;
        ListNode* end = &dummy;
        while (first && second) {
            if (first->val <= second->val) {
                end->next = first;
                first = first->next;
            } else {
                end->next = second;
                second = second->next;
            }
            end = end->next;
        }
        end->next = first ? first : second;
        return dummy.next;
    }
};
