class Solution {
public:
    double calculateTax(vector<vector<int>>& brackets, int income) {
        int cents = 0;
        int taxed = 0;
        for (const auto& bracket : brackets) {
            int reached = min(income, bracket[0]);
            cents += (reached - taxed) * bracket[1];
            taxed = reached;
        }
        return cents / 100.0;
    }
};
