// Follow-up: scans a sorted array for the place of each number.
class MedianFinder {
    vector<int> sorted;

public:
    void addNum(int num) {
        sorted.insert(ranges::find_if(sorted, [&](int each) { return each > num; }), num);
    }

    double findMedian() {
        return (double(sorted[(sorted.size() - 1) / 2]) + sorted[sorted.size() / 2]) / 2;
    }
};
