class Solution {
public:
    vector<vector<int>> affordableBaskets(vector<int>& prices, int budget) {
        vector<vector<int>> found;
        vector<int> path;
        explore(prices, 0, budget, path, found);
        return found;
    }

private:
    void explore(const vector<int>& prices, int start, int left, vector<int>& path, vector<vector<int>>& found) {
        found.push_back(path);
        for (int i = start; i < ssize(prices); i++) {
            if (prices[i] > left) {
                continue; // a later item may still fit
            }
            path.push_back(prices[i]);
            explore(prices, i + 1, left - prices[i], path, found);
            path.pop_back();
        }
    }
};
