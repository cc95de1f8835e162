class Solution {
public:
    int countSubstrings(string s) {
        int count = 0;
        for (int start = 0; start < ssize(s); start++) {
            for (int end = start + 1; end <= ssize(s); end++) {
                string part = s.substr(start, end - start);
                string reversed(part.rbegin(), part.rend());
                if (part == reversed) {
                    count++;
                }
            }
        }
        return count;
    }
};
