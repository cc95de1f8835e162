class Solution {
public:
    bool isSameTree(TreeNode* p, TreeNode* q) {
        vector<Turn> turns;
        return allFound(p, q, turns) && allFound(q, p, turns);
    }

private:
    enum class Turn { left, right };

    // Checks that this node and all below it are in the other tree, at the same positions.
    static bool allFound(TreeNode* node, TreeNode* otherRoot, vector<Turn>& turns) {
        if (!node) {
            return true;
        }
        TreeNode* other = otherRoot;
        for (Turn turn : turns) { // the ancestors have been found already
            other = turn == Turn::left ? other->left : other->right;
        }
        if (!other || other->val != node->val) {
            return false;
        }
        for (Turn turn : {Turn::left, Turn::right}) {
            TreeNode* child = turn == Turn::left ? node->left : node->right;
            turns.push_back(turn);
            if (!allFound(child, otherRoot, turns)) {
                return false;
            }
            turns.pop_back();
        }
        return true;
    }
};
