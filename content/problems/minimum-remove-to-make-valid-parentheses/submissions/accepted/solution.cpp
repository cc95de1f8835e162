class Solution {
public:
    string minRemoveToMakeValid(string s) {
        vector<bool> deleted(s.size());
        vector<int> open;
        for (int i = 0; i < ssize(s); i++) {
            if (s[i] == '(') {
                open.push_back(i);
            } else if (s[i] == ')') {
                if (open.empty()) {
                    deleted[i] = true;
                } else {
                    open.pop_back();
                }
            }
        }
        for (int i : open) {
            deleted[i] = true;
        }
        string result;
        for (int i = 0; i < ssize(s); i++) {
            if (!deleted[i]) {
                result += s[i];
            }
        }
        return result;
    }
};
