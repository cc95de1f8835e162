class Solution {
public:
    string encode(vector<string>& strs) {
        string text;
        for (const string& each : strs) {
            text += to_string(each.size()) + '#' + each;
        }
        return text;
    }

    vector<string> decode(string s) {
        vector<string> strs;
        size_t at = 0;
        while (at < s.size()) {
            size_t begin = s.find('#', at) + 1;
            size_t length = stoi(s.substr(at, begin - 1 - at));
            strs.push_back(s.substr(begin, length));
            at = begin + length;
        }
        return strs;
    }
};
