class Solution {
public:
    int findMaximizedCapital(int k, int w, vector<int>& profits, vector<int>& capital) {
        vector<int> order(capital.size());
        iota(order.begin(), order.end(), 0);
        ranges::sort(order, {}, [&](int i) { return capital[i]; });
        priority_queue<int> available;
        int next = 0;
        for (int round = 0; round < k; round++) {
            while (next < ssize(order) && capital[order[next]] <= w) {
                available.push(profits[order[next++]]);
            }
            if (available.empty()) {
                break;
            }
            w += available.top();
            available.pop();
        }
        return w;
    }
};
