class Solution {
public:
    vector<int> shortestRoute(int nodes, vector<vector<int>>& edges, int source, int target) {
        vector<vector<pair<int, int>>> leaving(nodes);
        for (const auto& edge : edges) {
            leaving[edge[0]].emplace_back(edge[1], edge[2]);
        }
        vector<long long> cost(nodes, LLONG_MAX); // up to 10^14
        vector<int> previous(nodes);
        using Path = pair<long long, int>; // (cost, node)
        priority_queue<Path, vector<Path>, greater<>> nearest;
        cost[source] = 0;
        nearest.emplace(0, source);
        while (!nearest.empty()) {
            auto [paid, node] = nearest.top();
            nearest.pop();
            if (node == target) {
                return route(previous, source, target);
            }
            if (paid > cost[node]) {
                continue; // outdated: there's a cheaper path
            }
            for (auto [next, weight] : leaving[node]) {
                if (paid + weight < cost[next]) {
                    cost[next] = paid + weight;
                    previous[next] = node;
                    nearest.emplace(cost[next], next);
                }
            }
        }
        return {};
    }

private:
    static vector<int> route(const vector<int>& previous, int source, int target) {
        vector<int> stops{target};
        while (stops.back() != source) {
            stops.push_back(previous[stops.back()]);
        }
        ranges::reverse(stops);
        return stops;
    }
};
