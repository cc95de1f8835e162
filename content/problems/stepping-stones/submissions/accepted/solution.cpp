class Solution {
public:
    bool canCross(vector<int>& river, int shortJump, int longJump) {
        unordered_map<int, bool> memo;
        return crosses(river, shortJump, longJump, 0, memo);
    }

private:
    // Whether you can get to the last position after landing on index i.
    bool crosses(const vector<int>& river, int shortJump, int longJump, int i,
                 unordered_map<int, bool>& memo) {
        if (i >= ssize(river) || river[i] == 0) {
            return false;
        }
        if (i == ssize(river) - 1) {
            return true;
        }
        if (memo.contains(i)) {
            return memo[i];
        }
        bool answer = crosses(river, shortJump, longJump, i + shortJump, memo) ||
                      crosses(river, shortJump, longJump, i + longJump, memo);
        memo[i] = answer;
        return answer;
    }
};
