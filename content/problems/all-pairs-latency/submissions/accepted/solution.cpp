class Solution {
public:
    vector<int> allPairsLatency(
        int regions, vector<vector<int>>& links, vector<vector<int>>& queries) {
        constexpr int UNREACHABLE = INT_MAX / 2; // two of them still fit
        vector latency(regions, vector<int>(regions, UNREACHABLE));
        for (int region = 0; region < regions; region++) {
            latency[region][region] = 0;
        }
        for (const auto& link : links) {
            latency[link[0]][link[1]] = min(latency[link[0]][link[1]], link[2]);
        }
        // Floyd-Warshall: after each round, paths may pass through all regions up to `via`.
        for (int via = 0; via < regions; via++) {
            for (int from = 0; from < regions; from++) {
                for (int to = 0; to < regions; to++) {
                    int through = latency[from][via] + latency[via][to];
                    latency[from][to] = min(latency[from][to], through);
                }
            }
        }
        vector<int> answers;
        for (const auto& query : queries) {
            int found = latency[query[0]][query[1]];
            answers.push_back(found == UNREACHABLE ? -1 : found);
        }
        return answers;
    }
};
