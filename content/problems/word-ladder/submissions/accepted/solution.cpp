class Solution {
public:
    int ladderLength(string beginWord, string endWord, vector<string>& wordList) {
        unordered_set<string> unvisited(wordList.begin(), wordList.end());
        vector<string> level{beginWord};
        for (int length = 1; !level.empty(); length++) {
            vector<string> next;
            for (const string& word : level) {
                if (word == endWord) {
                    return length;
                }
                for (int i = 0; i < ssize(word); i++) {
                    string neighbor = word;
                    for (char letter = 'a'; letter <= 'z'; letter++) {
                        neighbor[i] = letter;
                        if (unvisited.erase(neighbor)) {
                            next.push_back(neighbor);
                        }
                    }
                }
            }
            level = std::move(next);
        }
        return 0;
    }
};
