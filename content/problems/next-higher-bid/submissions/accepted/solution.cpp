class Solution {
public:
    vector<int> nextHigher(vector<int>& bids) {
        vector<int> result(bids.size(), -1);
        stack<int> waiting;
        for (int i = 0; i < ssize(bids); i++) {
            while (!waiting.empty() && bids[waiting.top()] < bids[i]) {
                result[waiting.top()] = bids[i];
                waiting.pop();
            }
            waiting.push(i);
        }
        return result;
    }
};
