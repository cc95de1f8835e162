class Solution {
public:
    vector<int> largestTeams(int n, vector<vector<int>>& merges) {
        vector<int> parent(n);
        vector<int> size(n, 1);
        iota(parent.begin(), parent.end(), 0);
        int largest = 1;
        vector<int> answers;
        for (auto& people : merges) {
            int a = find(parent, people[0]), b = find(parent, people[1]);
            if (a != b) {
                if (size[a] < size[b]) {
                    swap(a, b);
                }
                parent[b] = a;
                size[a] += size[b];
                largest = max(largest, size[a]);
            }
            answers.push_back(largest);
        }
        return answers;
    }

private:
    int find(vector<int>& parent, int x) {
        while (parent[x] != x) {
            parent[x] = parent[parent[x]];
            x = parent[x];
        }
        return x;
    }
};
