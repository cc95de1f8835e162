class Solution {
public:
    int earliestAcq(vector<vector<int>>& logs, int n) {
        ranges::sort(logs, {}, [](const auto& log) { return log[0]; });
        vector<int> parent(n);
        iota(parent.begin(), parent.end(), 0);
        int groups = n;
        for (const auto& log : logs) {
            int first = find(parent, log[1]);
            int second = find(parent, log[2]);
            if (first != second) {
                parent[first] = second;
                groups--;
            }
            if (groups == 1) {
                return log[0];
            }
        }
        return -1;
    }

private:
    static int find(vector<int>& parent, int person) {
        while (parent[person] != person) {
            parent[person] = parent[parent[person]];
            person = parent[person];
        }
        return person;
    }
};
