class Solution {
public:
    vector<bool> answerChecks(int n, vector<vector<int>>& events) {
        vector<int> parent(n);
        vector<int> size(n, 1);
        iota(parent.begin(), parent.end(), 0);
        vector<bool> answers;
        for (auto& event : events) {
            int a = find(parent, event[1]), b = find(parent, event[2]);
            if (event[0] == CHECK) {
                answers.push_back(a == b);
            } else if (a != b) {
                if (size[a] < size[b]) {
                    swap(a, b);
                }
                parent[b] = a;
                size[a] += size[b];
            }
        }
        return answers;
    }

private:
    static constexpr int CHECK = 1;

    int find(vector<int>& parent, int x) {
        while (parent[x] != x) {
            parent[x] = parent[parent[x]];
            x = parent[x];
        }
        return x;
    }
};
