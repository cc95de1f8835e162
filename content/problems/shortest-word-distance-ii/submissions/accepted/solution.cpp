class WordDistance {
public:
    WordDistance(vector<string>& wordsDict) {
        for (int i = 0; i < ssize(wordsDict); i++) {
            indices[wordsDict[i]].push_back(i);
        }
    }

    int shortest(string word1, string word2) {
        const auto& first = indices.at(word1);
        const auto& second = indices.at(word2);
        int best = INT_MAX;
        int i = 0;
        int j = 0;
        while (i < ssize(first) && j < ssize(second)) {
            best = min(best, abs(first[i] - second[j]));
            if (first[i] < second[j]) {
                i++;
            } else {
                j++;
            }
        }
        return best;
    }

private:
    unordered_map<string, vector<int>> indices;
};
