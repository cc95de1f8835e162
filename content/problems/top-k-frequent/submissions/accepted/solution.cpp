class Solution {
public:
    vector<string> topKFrequent(vector<string>& words, int k) {
        unordered_map<string, int> counts;
        for (const string& word : words) {
            counts[word]++;
        }
        priority_queue<pair<int, string>> best; // (-count, word), so that the worst is on top
        for (const auto& [word, count] : counts) {
            best.emplace(-count, word);
            if (ssize(best) > k) {
                best.pop();
            }
        }
        vector<string> answer(k);
        while (!best.empty()) {
            answer[best.size() - 1] = best.top().second;
            best.pop();
        }
        return answer;
    }
};
