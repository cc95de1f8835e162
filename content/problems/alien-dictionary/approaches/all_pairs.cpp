class Solution {
public:
    string alienOrder(vector<string>& words) {
        map<char, set<char>> before; // the letters that come before each letter
        for (const string& word : words) {
            for (char letter : word) {
                before.try_emplace(letter);
            }
        }
        for (int i = 0; i < ssize(words); i++) {
            for (int j = i + 1; j < ssize(words); j++) {
                const string& earlier = words[i];
                const string& later = words[j];
                auto [a, b] = ranges::mismatch(earlier, later);
                if (a != earlier.end() && b != later.end()) {
                    before[*b].insert(*a);
                } else if (earlier.size() > later.size()) {
                    return ""; // the shorter word has to come first
                }
            }
        }

        string order;
        while (!before.empty()) {
            auto available =
                    ranges::find_if(before, [](const auto& entry) { return entry.second.empty(); });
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
