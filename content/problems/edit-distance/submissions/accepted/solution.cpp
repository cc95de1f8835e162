class Solution {
public:
    int minDistance(string word1, string word2) {
        vector<int> row(word2.size() + 1); // distances to each prefix of word2
        iota(row.begin(), row.end(), 0);
        for (int i = 1; i <= ssize(word1); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j < ssize(row); j++) {
                int above = row[j];
                bool same = word1[i - 1] == word2[j - 1];
                row[j] = same ? diagonal : 1 + min({diagonal, above, row[j - 1]});
                diagonal = above;
            }
        }
        return row.back();
    }
};
