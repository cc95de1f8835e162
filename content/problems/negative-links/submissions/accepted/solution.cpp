class Solution {
public:
    vector<vector<long long>> negativeLinks(int nodes, vector<vector<int>>& links, int source) {
        vector<long long> cost(nodes, NOT_REACHED);
        cost[source] = 0;
        for (int pass = 0; pass < nodes; pass++) {
            if (!lowersAny(cost, links)) {
                return reached(cost);
            }
        }
        return {}; // a path without cycles can't have that many links
    }

private:
    static constexpr long long NOT_REACHED = LLONG_MAX;

    static bool lowersAny(vector<long long>& cost, const vector<vector<int>>& links) {
        bool lowered = false;
        for (const auto& link : links) {
            int from = link[0];
            int to = link[1];
            if (cost[from] != NOT_REACHED && cost[from] + link[2] < cost[to]) {
                cost[to] = cost[from] + link[2];
                lowered = true;
            }
        }
        return lowered;
    }

    static vector<vector<long long>> reached(const vector<long long>& cost) {
        vector<vector<long long>> result;
        for (int node = 0; node < ssize(cost); node++) {
            if (cost[node] != NOT_REACHED) {
                result.push_back({node, cost[node]});
            }
        }
        return result;
    }
};
