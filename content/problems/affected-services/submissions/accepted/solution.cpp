class Solution {
public:
    int countAffected(int n, vector<vector<int>>& calls, int broken) {
        vector<vector<int>> callers(n);
        for (auto& call : calls) {
            callers[call[1]].push_back(call[0]);
        }
        vector<bool> seen(n);
        seen[broken] = true;
        vector<int> stack = {broken};
        int affected = 0;
        while (!stack.empty()) {
            int service = stack.back();
            stack.pop_back();
            affected++;
            for (int caller : callers[service]) {
                if (!seen[caller]) {
                    seen[caller] = true;
                    stack.push_back(caller);
                }
            }
        }
        return affected;
    }
};
