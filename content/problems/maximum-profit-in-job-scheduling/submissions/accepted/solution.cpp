class Solution {
public:
    int jobScheduling(vector<int>& startTime, vector<int>& endTime, vector<int>& profit) {
        vector<int> jobs(profit.size());
        iota(jobs.begin(), jobs.end(), 0);
        ranges::sort(jobs, {}, [&](int job) { return endTime[job]; });
        map<int, int> bestBy{{INT_MIN, 0}}; // from a time to the best profit by then
        int best = 0;
        for (int job : jobs) {
            int before = prev(bestBy.upper_bound(startTime[job]))->second;
            best = max(best, before + profit[job]);
            bestBy[endTime[job]] = best;
        }
        return best;
    }
};
