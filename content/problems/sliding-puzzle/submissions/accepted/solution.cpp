class Solution {
public:
    int slidingPuzzle(vector<vector<int>>& board) {
        const vector<vector<int>> NEIGHBORS{{1, 3}, {0, 2, 4}, {1, 5}, {0, 4}, {1, 3, 5}, {2, 4}};
        string start;
        for (const auto& row : board) {
            for (int tile : row) {
                start += to_string(tile);
            }
        }
        unordered_map<string, int> moves{{start, 0}};
        queue<string> states;
        states.push(start);
        while (!states.empty()) {
            string state = states.front();
            states.pop();
            if (state == "123450") {
                return moves[state];
            }
            int gap = state.find('0');
            for (int cell : NEIGHBORS[gap]) {
                string next = state;
                swap(next[gap], next[cell]);
                if (!moves.contains(next)) {
                    moves[next] = moves[state] + 1;
                    states.push(next);
                }
            }
        }
        return -1;
    }
};
