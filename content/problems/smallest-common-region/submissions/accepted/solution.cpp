class Solution {
public:
    string findSmallestRegion(vector<vector<string>>& regions, string region1, string region2) {
        unordered_map<string, string> parent;
        for (const auto& row : regions) {
            for (int i = 1; i < ssize(row); i++) {
                parent[row[i]] = row[0];
            }
        }
        unordered_set<string> ancestors{region1};
        while (parent.contains(region1)) {
            region1 = parent[region1];
            ancestors.insert(region1);
        }
        while (!ancestors.contains(region2)) {
            region2 = parent[region2];
        }
        return region2;
    }
};
