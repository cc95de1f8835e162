class Solution {
public:
    vector<int> exclusiveTime(int n, vector<string>& logs) {
        vector<int> totals(n);
        stack<int> calls;
        int previous = 0;
        for (const string& log : logs) {
            bool starts = log.find("start") != string::npos;
            int now = stoi(log.substr(log.rfind(':') + 1)) + (starts ? 0 : 1);
            if (!calls.empty()) {
                totals[calls.top()] += now - previous;
            }
            previous = now;
            if (starts) {
                calls.push(stoi(log)); // reads up to the first colon
            } else {
                calls.pop();
            }
        }
        return totals;
    }
};
