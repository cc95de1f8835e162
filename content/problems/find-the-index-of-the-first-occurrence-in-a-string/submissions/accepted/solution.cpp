class Solution {
public:
    int strStr(string haystack, string needle) {
        vector<int> borders(needle.size());
        // Returns the length of the match after one more letter.
        auto advance = [&](int matched, char letter) {
            while (matched > 0 && needle[matched] != letter) {
                matched = borders[matched - 1];
            }
            return needle[matched] == letter ? matched + 1 : 0;
        };

        for (int i = 1; i < ssize(needle); i++) {
            borders[i] = advance(borders[i - 1], needle[i]);
        }
        int matched = 0;
        for (int i = 0; i < ssize(haystack); i++) {
            matched = advance(matched, haystack[i]);
            if (matched == ssize(needle)) {
                return i - matched + 1;
            }
        }
        return -1;
    }
};
