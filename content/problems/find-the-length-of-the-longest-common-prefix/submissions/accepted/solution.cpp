class Solution {
public:
    int longestCommonPrefix(vector<int>& arr1, vector<int>& arr2) {
        unordered_set<int> prefixes;
        for (int number : arr1) {
            for (int prefix = number; prefix != 0; prefix /= 10) {
                prefixes.insert(prefix);
            }
        }
        int longest = 0;
        for (int number : arr2) {
            int shared = 0;
            for (int prefix = number; prefix != 0; prefix /= 10) {
                if (prefixes.contains(prefix)) {
                    shared++;
                }
            }
            longest = max(longest, shared);
        }
        return longest;
    }
};
