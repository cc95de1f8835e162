// Tarjan's algorithm for bridges, without recursion.
class Solution {
public:
    vector<int> criticalLinks(int servers, vector<vector<int>>& links) {
        vector<vector<int>> linksOf(servers); // the indices of each server's links
        for (int link = 0; link < ssize(links); link++) {
            linksOf[links[link][0]].push_back(link);
            linksOf[links[link][1]].push_back(link);
        }
        vector<int> next(servers); // index into linksOf
        vector<int> found(servers); // discovery order, starting at 1; 0 for unvisited servers
        // Low-link: smallest discovery number reachable from this subtree by one back edge.
        vector<int> low(servers);
        vector<pair<int, int>> path; // each server, and the link that leads to it
        vector<bool> critical(links.size());
        int count = 0;

        auto enter = [&](int server, int link) {
            found[server] = low[server] = ++count;
            path.emplace_back(server, link);
        };
        auto leave = [&](int server, int link) {
            path.pop_back();
            if (!path.empty()) {
                int above = path.back().first;
                low[above] = min(low[above], low[server]);
                critical[link] = low[server] == found[server];
            }
        };

        for (int start = 0; start < servers; start++) {
            if (found[start] == 0) {
                enter(start, -1); // the start has no link
            }
            while (!path.empty()) {
                auto [server, incoming] = path.back();
                if (next[server] == ssize(linksOf[server])) {
                    leave(server, incoming);
                    continue;
                }
                int link = linksOf[server][next[server]++];
                int neighbor = links[link][0] == server ? links[link][1] : links[link][0];
                if (found[neighbor] == 0) {
                    enter(neighbor, link);
                } else if (link != incoming) { // a back edge, which may be a parallel link
                    low[server] = min(low[server], found[neighbor]);
                }
            }
        }

        vector<int> result;
        for (int link = 0; link < ssize(links); link++) {
            if (critical[link]) {
                result.push_back(link);
            }
        }
        return result;
    }
};
