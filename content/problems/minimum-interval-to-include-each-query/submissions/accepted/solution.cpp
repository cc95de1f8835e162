class Solution {
public:
    vector<int> minInterval(vector<vector<int>>& intervals, vector<int>& queries) {
        ranges::sort(intervals, {}, [](const auto& interval) { return interval[0]; });
        vector<int> order(queries.size());
        iota(order.begin(), order.end(), 0);
        ranges::sort(order, {}, [&](int i) { return queries[i]; });

        priority_queue<pair<int, int>, vector<pair<int, int>>, greater<>> started; // (size, end)
        vector<int> answers(queries.size());
        auto next = intervals.begin();
        for (int i : order) {
            for (; next != intervals.end() && next->front() <= queries[i]; ++next) {
                started.emplace(next->back() - next->front() + 1, next->back());
            }
            while (!started.empty() && started.top().second < queries[i]) {
                started.pop();
            }
            answers[i] = started.empty() ? -1 : started.top().first;
        }
        return answers;
    }
};
