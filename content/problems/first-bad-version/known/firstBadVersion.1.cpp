// Onsite also puts this declaration before the solution.
extern bool isBadVersion(int version);

struct ForOnsite {
    static inline vector<int> periods;
    static inline long long limit;

    int firstBad(int n, vector<int>& givenPeriods, long long givenLimit) {
        periods = givenPeriods;
        limit = givenLimit;
        return Solution().firstBadVersion(n);
    }
};

bool isBadVersion(int version) {
    long long size = 0;
    for (int period : ForOnsite::periods) size += version / period;
    return size > ForOnsite::limit;
}
