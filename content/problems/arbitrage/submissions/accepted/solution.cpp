class Solution {
public:
    bool arbitrage(vector<vector<double>>& rates) {
        vector<vector<double>> gains = rates; // logarithms turn products into sums
        for (auto& row : gains) {
            for (double& gain : row) {
                gain = log(gain); // negative infinity if there's no trade
            }
        }
        // The best gain of any path that ends here; 0 for the empty path.
        vector<double> best(rates.size());
        for (int pass = 0; pass < ssize(rates); pass++) {
            if (!improvesAny(best, gains)) {
                return false;
            }
        }
        return true; // a path without cycles can't have that many edges
    }

private:
    static bool improvesAny(vector<double>& best, const vector<vector<double>>& gains) {
        bool improved = false;
        for (int from = 0; from < ssize(best); from++) {
            for (int to = 0; to < ssize(best); to++) {
                double through = best[from] + gains[from][to];
                if (through > best[to]) {
                    best[to] = through;
                    improved = true;
                }
            }
        }
        return improved;
    }
};
