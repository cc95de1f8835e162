class Solution {
public:
    bool pyramidTransition(string bottom, vector<string>& allowed) {
        for (const string& pattern : allowed) {
            tops[pattern.substr(0, 2)] += pattern[2];
        }
        return build(bottom, "");
    }

private:
    unordered_map<string, string> tops;
    unordered_set<string> tried;

    bool build(const string& rest, const string& above) {
        if (rest.size() == 1) {
            return above.empty() || build(above, "");
        }
        if (!tried.insert(rest + '/' + above).second) {
            return false;
        }
        for (char top : tops[rest.substr(0, 2)]) {
            if (build(rest.substr(1), above + top)) {
                return true;
            }
        }
        return false;
    }
};
