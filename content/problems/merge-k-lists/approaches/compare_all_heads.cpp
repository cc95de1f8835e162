class Solution {
public:
    ListNode* mergeKLists(vector<ListNode*>& lists) {
        vector<ListNode*> heads = lists;
        erase(heads, nullptr);
        ListNode dummy;
        ListNode* tail = &dummy;
        while (!heads.empty()) {
            int smallest = 0;
            for (int i = 1; i < ssize(heads); i++) {
                if (heads[i]->val < heads[smallest]->val) {
                    smallest = i;
                }
            }
            tail->next = heads[smallest];
            tail = tail->next;
            if (tail->next) {
                heads[smallest] = tail->next;
            } else {
                heads.erase(heads.begin() + smallest);
            }
        }
        return dummy.next;
    }
};
