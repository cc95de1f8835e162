class Solution {
public:
    vector<vector<int>> towerMoves(int crates, int source, int target) {
        vector<vector<int>> moves;
        move(crates, source, target, moves);
        return moves;
    }

private:
    static void move(int crates, int source, int target, vector<vector<int>>& moves) {
        if (crates == 0) {
            return;
        }
        int third = 6 - source - target;
        move(crates - 1, source, third, moves);
        moves.push_back({source, target});
        move(crates - 1, third, target, moves);
    }
};
