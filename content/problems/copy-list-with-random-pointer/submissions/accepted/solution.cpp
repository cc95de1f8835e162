class Solution {
public:
    RandomNode* copyRandomList(RandomNode* head) {
        unordered_map<RandomNode*, RandomNode*> copies;
        copies[nullptr] = nullptr;
        for (RandomNode* node = head; node; node = node->next) {
            copies[node] = new RandomNode(node->val);
        }
        for (RandomNode* node = head; node; node = node->next) {
            copies[node]->next = copies[node->next];
            copies[node]->random = copies[node->random];
        }
        return copies[head];
    }
};
