class Solution {
public:
    Solution(vector<int>& w) : prefixSums(w.size()) {
        partial_sum(w.begin(), w.end(), prefixSums.begin());
    }

    int pickIndex() {
        int ticket = uniform_int_distribution<int>(0, prefixSums.back() - 1)(random);
        // Find the first prefix sum that's greater than the ticket.
        return ranges::upper_bound(prefixSums, ticket) - prefixSums.begin();
    }

private:
    vector<int> prefixSums;
    mt19937 random{random_device{}()};
};
