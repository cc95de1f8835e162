// Follow-up: scans the prefix sums for each pick.
class Solution {
    vector<int> sums;
    mt19937 generator{random_device{}()};

public:
    Solution(vector<int>& w) {
        partial_sum(w.begin(), w.end(), back_inserter(sums));
    }

    int pickIndex() {
        int ticket = uniform_int_distribution<int>(1, sums.back())(generator);
        return find_if(sums.begin(), sums.end(), [&](int sum) { return sum >= ticket; }) - sums.begin();
    }
};
