class Solution {
public:
    vector<double> calcEquation(
        vector<vector<string>>& equations,
        vector<double>& values,
        vector<vector<string>>& queries) {
        Graph graph;
        for (int i = 0; i < ssize(values); i++) {
            const string& a = equations[i][0];
            const string& b = equations[i][1];
            graph[a].emplace_back(b, 1 / values[i]);
            graph[b].emplace_back(a, values[i]);
        }
        auto amounts = assignAmounts(graph);
        vector<double> ratios;
        for (const auto& query : queries) {
            auto c = amounts.find(query[0]);
            auto d = amounts.find(query[1]);
            bool related =
                c != amounts.end() && d != amounts.end() && c->second.unit == d->second.unit;
            ratios.push_back(related ? c->second.value / d->second.value : -1.0);
        }
        return ratios;
    }

private:
    using Graph = unordered_map<string, vector<pair<string, double>>>;

    struct Amount {
        double value;
        string unit;
    };

    static unordered_map<string, Amount> assignAmounts(const Graph& graph) {
        unordered_map<string, Amount> amounts;
        for (const auto& [unit, edges] : graph) {
            if (amounts.contains(unit)) {
                continue;
            }
            amounts[unit] = {1.0, unit};
            queue<string> waiting;
            waiting.push(unit);
            while (!waiting.empty()) {
                string name = waiting.front();
                waiting.pop();
                double value = amounts[name].value;
                for (const auto& [to, factor] : graph.at(name)) {
                    if (!amounts.contains(to)) {
                        amounts[to] = {value * factor, unit};
                        waiting.push(to);
                    }
                }
            }
        }
        return amounts;
    }
};
