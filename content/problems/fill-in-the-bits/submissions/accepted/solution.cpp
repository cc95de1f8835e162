class Solution {
public:
    vector<string> fillBits(string pattern) {
        vector<string> found;
        string path;
        explore(pattern, path, found);
        return found;
    }

private:
    void explore(const string& pattern, string& path, vector<string>& found) {
        int i = ssize(path);
        if (i == ssize(pattern)) {
            found.push_back(path);
            return;
        }
        string options = pattern[i] == '?' ? "01" : pattern.substr(i, 1);
        for (char bit : options) {
            path.push_back(bit);
            explore(pattern, path, found);
            path.pop_back();
        }
    }
};
