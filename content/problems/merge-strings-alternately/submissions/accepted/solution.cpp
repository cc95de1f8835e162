class Solution {
public:
    string mergeAlternately(string word1, string word2) {
        int shared = min(ssize(word1), ssize(word2));
        string merged;
        for (int i = 0; i < shared; i++) {
            merged += word1[i];
            merged += word2[i];
        }
        return merged + word1.substr(shared) + word2.substr(shared);
    }
};
