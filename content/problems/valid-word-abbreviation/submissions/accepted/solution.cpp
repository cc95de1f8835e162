class Solution {
public:
    bool validWordAbbreviation(string word, string abbr) {
        long long position = 0;
        int skip = 0;
        for (char c : abbr) {
            if (isdigit(c)) {
                if (c == '0' && skip == 0) {
                    return false;
                }
                skip = skip * 10 + (c - '0');
            } else {
                position += skip;
                skip = 0;
                if (position >= ssize(word) || word[position] != c) {
                    return false;
                }
                position++;
            }
        }
        return position + skip == ssize(word);
    }
};
