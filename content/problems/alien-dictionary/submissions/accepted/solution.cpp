class Solution {
public:
    string alienOrder(vector<string>& words) {
        map<char, set<char>> before; // letters before each letter
        for (const string& word : words) {
            for (char letter : word) {
                before.try_emplace(letter);
            }
        }
        for (int i = 1; i < ssize(words); i++) {
            const string& previous = words[i - 1];
            const string& word = words[i];
            auto [earlier, later] =
                    mismatch(previous.begin(), previous.end(), word.begin(), word.end());
            if (earlier == previous.end()) {
                continue;
            }
            if (later == word.end()) {
                return ""; // the shorter word has to come first
            }
            before[*later].insert(*earlier);
        }

        string order;
        while (!before.empty()) {
            auto available = find_if(
                    before.begin(), before.end(), [](auto& entry) { return entry.second.empty(); });
            if (available == before.end()) {
                return ""; // the remaining letters form a cycle
            }
            order += available->first;
            before.erase(available);
            for (auto& [letter, others] : before) {
                others.erase(order.back());
            }
        }
        return order;
    }
};
