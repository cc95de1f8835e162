class Solution {
public:
    int numDecodings(string s) {
        cache.assign(s.size(), nullopt);
        return ways(s, 0);
    }

private:
    vector<optional<int>> cache;

    // The number of ways to decode the digits from index i on.
    int ways(const string& s, int i) {
        if (i == ssize(s)) {
            return 1;
        }
        if (s[i] == '0') {
            return 0;
        }
        if (cache[i].has_value()) {
            return *cache[i];
        }
        int count = ways(s, i + 1);
        if (i + 1 < ssize(s) && stoi(s.substr(i, 2)) <= 26) {
            count += ways(s, i + 2);
        }
        cache[i] = count;
        return count;
    }
};
