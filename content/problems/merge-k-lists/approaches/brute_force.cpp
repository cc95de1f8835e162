class Solution {
public:
    ListNode* mergeKLists(vector<ListNode*>& lists) {
        vector<int> values;
        for (ListNode* list : lists) {
            for (ListNode* node = list; node; node = node->next) {
                values.push_back(node->val);
            }
        }
        sort(values.begin(), values.end(), greater<int>());
        ListNode* head = nullptr;
        for (int value : values) {
            head = new ListNode(value, head);
        }
        return head;
    }
};
