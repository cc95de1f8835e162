class Solution {
public:
    bool containsDuplicate(vector<int>& invoices) {
        bitset<100'000> seen;
        for (int invoice : invoices) {
            if (seen[invoice]) {
                return true;
            }
            seen[invoice] = true;
        }
        return false;
    }
};
