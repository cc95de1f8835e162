class Solution {
public:
    int longestPalindrome(string s) {
        unordered_set<char> withoutPartner;
        int paired = 0;
        for (char letter : s) {
            if (withoutPartner.erase(letter)) {
                paired += 2;
            } else {
                withoutPartner.insert(letter);
            }
        }
        return withoutPartner.empty() ? paired : paired + 1;
    }
};
