class MedianFinder {
public:
    void addNum(int num) {
        nums.push_back(num);
    }

    double findMedian() {
        vector<int> sorted = nums;
        ranges::sort(sorted);
        int middle = sorted.size() / 2;
        if (sorted.size() % 2 == 1) {
            return sorted[middle];
        }
        return (sorted[middle - 1] + sorted[middle]) / 2.0;
    }

private:
    vector<int> nums;
};
