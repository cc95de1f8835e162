class Solution {
public:
    string minWindow(string s, string t) {
        array<int, 128> needed{};
        for (char letter : t) {
            needed[letter]++;
        }
        string best;
        for (int start = 0; start < ssize(s); start++) {
            array<int, 128> counts{};
            int missing = t.size();
            for (int end = start; end < ssize(s); end++) {
                char letter = s[end];
                counts[letter]++;
                if (counts[letter] <= needed[letter]) {
                    missing--;
                }
                if (missing == 0) {
                    if (best.empty() || end - start + 1 < ssize(best)) {
                        best = s.substr(start, end - start + 1);
                    }
                    break;
                }
            }
        }
        return best;
    }
};
