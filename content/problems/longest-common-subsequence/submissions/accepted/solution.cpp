class Solution {
public:
    int longestCommon(string first, string second) {
        vector<int> common(second.size() + 1); // LCS lengths with each prefix of second
        for (char letter : first) {
            int diagonal = 0;
            for (int j = 0; j < ssize(second); j++) {
                int above = common[j + 1];
                common[j + 1] = letter == second[j] ? diagonal + 1 : max(above, common[j]);
                diagonal = above;
            }
        }
        return common.back();
    }
};
