class Solution {
public:
    vector<int> findAnagrams(string s, string p) {
        array<int, 26> wanted{};
        for (char letter : p) {
            wanted[letter - 'a']++;
        }
        array<int, 26> window{};
        vector<int> starts;
        for (int end = 0; end < ssize(s); end++) {
            window[s[end] - 'a']++;
            int start = end - ssize(p) + 1;
            if (start >= 0) {
                if (window == wanted) {
                    starts.push_back(start);
                }
                window[s[start] - 'a']--;
            }
        }
        return starts;
    }
};
