class MedianFinder {
public:
    void addNum(int num) {
        sorted.insert(ranges::upper_bound(sorted, num), num);
    }

    double findMedian() {
        int n = sorted.size();
        // If n is odd, both indices are the same.
        return (sorted[(n - 1) / 2] + sorted[n / 2]) / 2.0;
    }

private:
    vector<int> sorted;
};
