class Solution {
public:
    bool cancelsOut(vector<int>& changes) {
        int balance = 0;
        unordered_set<int> seen = {0}; // the empty prefix
        for (int change : changes) {
            balance += change;
            if (seen.contains(balance)) {
                return true;
            }
            seen.insert(balance);
        }
        return false;
    }
};
