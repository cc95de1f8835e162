class Solution {
public:
    vector<string> invalidTransactions(vector<string>& transactions) {
        set<int> invalid;
        unordered_map<string, vector<Entry>> byName;
        for (int i = 0; i < ssize(transactions); i++) {
            istringstream line(transactions[i]);
            array<string, 4> fields;
            for (string& field : fields) {
                getline(line, field, ',');
            }
            const auto& [name, time, amount, city] = fields;
            if (stoi(amount) > 1000) {
                invalid.insert(i);
            }
            byName[name].push_back({i, stoi(time), city});
        }
        for (auto& [name, entries] : byName) {
            ranges::sort(entries, {}, &Entry::time);
            sweep(entries, invalid);
            ranges::reverse(entries);
            sweep(entries, invalid);
        }
        vector<string> result;
        for (int i : invalid) {
            result.push_back(transactions[i]);
        }
        return result;
    }

private:
    struct Entry {
        int index;
        int time;
        string city;
    };

    static void sweep(const vector<Entry>& entries, set<int>& invalid) {
        const Entry* elsewhere = nullptr; // the last entry seen in another city
        for (int i = 1; i < ssize(entries); i++) {
            if (entries[i - 1].city != entries[i].city) {
                elsewhere = &entries[i - 1];
            }
            if (elsewhere && abs(entries[i].time - elsewhere->time) <= 60) {
                invalid.insert(entries[i].index);
            }
        }
    }
};
