class Solution {
public:
    int minAddToMakeValid(string s) {
        int unclosed = 0;
        int inserted = 0;
        for (char c : s) {
            if (c == '(') {
                unclosed++;
            } else if (unclosed > 0) {
                unclosed--;
            } else {
                inserted++;
            }
        }
        return inserted + unclosed;
    }
};
