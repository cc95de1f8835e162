class Solution {
public:
    bool hasCycle(ListNode* head) {
        vector<ListNode*> visited;
        for (ListNode* node = head; node; node = node->next) {
            if (ranges::contains(visited, node)) { // scans the vector
                return true;
            }
            visited.push_back(node);
        }
        return false;
    }
};
