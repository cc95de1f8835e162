class Solution {
public:
    string longestCommonPrefix(vector<string>& strs) {
        const string& first = strs[0];
        int shared = ssize(first);
        for (const string& word : strs) {
            int i = 0;
            while (i < shared && i < ssize(word) && word[i] == first[i]) {
                i++;
            }
            shared = i;
        }
        return first.substr(0, shared);
    }
};
