class Solution {
public:
    vector<int> lastCheaperDay(vector<int>& prices) {
        vector<int> result;
        stack<int> candidates;
        for (int day = 0; day < ssize(prices); day++) {
            while (!candidates.empty() && prices[candidates.top()] >= prices[day]) {
                candidates.pop();
            }
            result.push_back(candidates.empty() ? -1 : candidates.top());
            candidates.push(day);
        }
        return result;
    }
};
