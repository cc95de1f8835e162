class Solution {
public:
    vector<string> alertNames(vector<string>& keyName, vector<string>& keyTime) {
        unordered_map<string, vector<int>> swipes;
        for (int i = 0; i < ssize(keyName); i++) {
            int minute = stoi(keyTime[i].substr(0, 2)) * 60 + stoi(keyTime[i].substr(3));
            swipes[keyName[i]].push_back(minute);
        }
        vector<string> alerted;
        for (auto& [name, times] : swipes) {
            if (hasBurst(times)) {
                alerted.push_back(name);
            }
        }
        ranges::sort(alerted);
        return alerted;
    }

private:
    static bool hasBurst(vector<int>& times) {
        ranges::sort(times);
        for (int i = 2; i < ssize(times); i++) {
            if (times[i] - times[i - 2] <= 60) {
                return true;
            }
        }
        return false;
    }
};
