class Solution {
public:
    int connectedComponents(int accounts, vector<vector<int>>& links) {
        vector<vector<int>> linked(accounts);
        for (const auto& link : links) {
            linked[link[0]].push_back(link[1]);
            linked[link[1]].push_back(link[0]);
        }

        vector<bool> seen(accounts);
        int people = 0;
        for (int start = 0; start < accounts; start++) {
            if (seen[start]) {
                continue;
            }
            people++;
            seen[start] = true;
            // An explicit stack, because a chain may have 200,000 accounts.
            vector<int> open = {start};
            while (!open.empty()) {
                int account = open.back();
                open.pop_back();
                for (int other : linked[account]) {
                    if (!seen[other]) {
                        seen[other] = true;
                        open.push_back(other);
                    }
                }
            }
        }
        return people;
    }
};
