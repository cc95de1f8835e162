class Solution {
public:
    int totalFruit(vector<int>& fruits) {
        unordered_map<int, int> counts;
        int longest = 0;
        int left = 0;
        for (int right = 0; right < ssize(fruits); right++) {
            counts[fruits[right]]++;
            while (counts.size() > 2) {
                if (--counts[fruits[left]] == 0) {
                    counts.erase(fruits[left]);
                }
                left++;
            }
            longest = max(longest, right - left + 1);
        }
        return longest;
    }
};
