class Solution {
public:
    bool hasCycle(ListNode* head) {
        unordered_set<ListNode*> visited;
        for (ListNode* node = head; node; node = node->next) {
            if (visited.contains(node)) {
                return true;
            }
            visited.insert(node);
        }
        return false;
    }
};
