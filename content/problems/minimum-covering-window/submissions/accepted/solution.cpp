class Solution {
public:
    string minimumWindow(string trace, string required) {
        // How many of each character the window still needs; negative for extra ones.
        unordered_map<char, int> missing;
        for (char letter : required) {
            missing[letter]++;
        }
        int missingInAll = required.size();
        string_view best;
        int first = 0;
        for (int last = 0; last < ssize(trace); last++) {
            if (--missing[trace[last]] >= 0) {
                missingInAll--;
            }
            while (missingInAll == 0) {
                if (best.empty() || last - first + 1 < ssize(best)) {
                    best = string_view(trace).substr(first, last - first + 1);
                }
                if (++missing[trace[first]] > 0) {
                    missingInAll++;
                }
                first++;
            }
        }
        return string(best);
    }
};
