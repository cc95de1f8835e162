// Tarjan's algorithm without recursion.
class Solution {
public:
    vector<vector<int>> cyclicGroups(int services, vector<vector<int>>& calls) {
        callees.resize(services);
        next = found = low = group = vector<int>(services);
        for (const auto& call : calls) {
            callees[call[0]].push_back(call[1]);
        }
        vector<vector<int>> members(services);
        for (int service = 0; service < services; service++) {
            if (found[service] == 0) {
                searchFrom(service);
            }
            members[group[service]].push_back(service);
        }
        erase_if(members, [](const auto& list) { return list.size() < 2; });
        ranges::sort(members); // in order of the smallest member
        return members;
    }

private:
    static constexpr int CLOSED = INT_MAX;

    vector<vector<int>> callees;
    vector<int> next; // index of the next call to visit
    vector<int> found; // discovery order, starting at 1; 0 for unvisited services
    vector<int> low; // smallest discovery number of a reachable service on the stack
    vector<int> group;
    stack<int> path;
    stack<int> open; // Tarjan's stack: services whose group isn't complete yet
    int count = 0; // discovered services

    void searchFrom(int start) {
        enter(start);
        while (!path.empty()) {
            int service = path.top();
            if (next[service] == ssize(callees[service])) {
                path.pop();
                if (low[service] == found[service]) {
                    close(service);
                }
                continue;
            }
            int callee = callees[service][next[service]];
            if (found[callee] == 0) {
                enter(callee); // visit this call again when the callee is done
            } else {
                low[service] = min(low[service], low[callee]);
                next[service]++;
            }
        }
    }

    void enter(int service) {
        found[service] = low[service] = ++count;
        path.push(service);
        open.push(service);
    }

    // Pops the group: all services down to this one.
    void close(int service) {
        while (low[service] != CLOSED) {
            low[open.top()] = CLOSED;
            group[open.top()] = service;
            open.pop();
        }
    }
};
