class Solution {
public:
    vector<int> dailyTemperatures(vector<int>& temperatures) {
        vector<int> waits(temperatures.size());
        stack<int> waiting; // monotonic: indices whose temperatures never increase
        for (int day = 0; day < ssize(temperatures); day++) {
            while (!waiting.empty() && temperatures[waiting.top()] < temperatures[day]) {
                waits[waiting.top()] = day - waiting.top();
                waiting.pop();
            }
            waiting.push(day);
        }
        return waits;
    }
};
