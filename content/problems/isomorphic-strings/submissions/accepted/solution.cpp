class Solution {
public:
    bool isIsomorphic(string s, string t) {
        unordered_map<char, char> forward;
        unordered_map<char, char> backward;
        for (int i = 0; i < ssize(s); i++) {
            forward.try_emplace(s[i], t[i]);
            backward.try_emplace(t[i], s[i]);
            if (forward[s[i]] != t[i] || backward[t[i]] != s[i]) {
                return false;
            }
        }
        return true;
    }
};
