class Solution {
public:
    vector<vector<string>> partition(string s) {
        split(s);
        return ways;
    }

private:
    vector<vector<string>> ways;
    vector<string> pieces;

    // Backtracking: adds `pieces`, continued by each way to split the rest.
    void split(string_view rest) {
        if (rest.empty()) {
            ways.push_back(pieces);
        }
        for (int end = 1; end <= ssize(rest); end++) {
            string_view piece = rest.substr(0, end);
            if (equal(piece.begin(), piece.end(), piece.rbegin())) {
                pieces.emplace_back(piece);
                split(rest.substr(end));
                pieces.pop_back();
            }
        }
    }
};
