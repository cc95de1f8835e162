class Solution {
public:
    int firstUniqChar(string s) {
        unordered_map<char, int> counts;
        for (char character : s) {
            counts[character]++;
        }
        for (int i = 0; i < ssize(s); i++) {
            if (counts[s[i]] == 1) {
                return i;
            }
        }
        return -1;
    }
};
