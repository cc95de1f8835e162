class Solution {
public:
    string restore(string last) {
        map<char, vector<int>> rowsEndingIn;
        for (int row = 0; row < ssize(last); row++) {
            rowsEndingIn[last[row]].push_back(row);
        }
        // LF mapping: the k-th row that starts with a character is followed in the text by the k-th
        // row that ends in it.
        vector<int> following;
        for (const auto& [character, rows] : rowsEndingIn) {
            following.insert(following.end(), rows.begin(), rows.end());
        }
        string text;
        for (int row = following[last.find('$')]; last[row] != '$'; row = following[row]) {
            text.push_back(last[row]);
        }
        return text;
    }
};
