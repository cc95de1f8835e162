class Solution {
public:
    vector<int> partitionLabels(string s) {
        unordered_map<char, int> last;
        for (int i = 0; i < ssize(s); i++) {
            last[s[i]] = i;
        }
        vector<int> lengths;
        int start = 0;
        int end = 0;
        for (int i = 0; i < ssize(s); i++) {
            end = max(end, last[s[i]]);
            if (i == end) {
                lengths.push_back(end - start + 1);
                start = end + 1;
            }
        }
        return lengths;
    }
};
