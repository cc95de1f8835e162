class TimeMap {
public:
    void set(string key, string value, int timestamp) {
        histories[key].push_back({timestamp, std::move(value)});
    }

    string get(string key, int timestamp) {
        auto found = histories.find(key);
        if (found == histories.end()) {
            return "";
        }
        const auto& history = found->second;
        // Binary search for the first version after this time.
        auto later = ranges::upper_bound(history, timestamp, {}, &Version::timestamp);
        return later == history.begin() ? "" : prev(later)->value;
    }

private:
    struct Version {
        int timestamp;
        string value;
    };

    unordered_map<string, vector<Version>> histories; // oldest version first
};
