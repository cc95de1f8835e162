class Solution {
public:
    vector<long long> countNumbers(vector<vector<long long>>& queries) {
        Table counts = countStrings();
        vector<long long> answers;
        for (const auto& query : queries) {
            int sum = query[2];
            answers.push_back(
                countBelow(query[1] + 1, sum, counts) - countBelow(query[0], sum, counts));
        }
        return answers;
    }

private:
    static constexpr int LENGTHS = 19; // 0 to 18 digits can follow the first of a limit
    static constexpr int SUMS = 163; // 0 to 162
    using Table = array<array<long long, SUMS>, LENGTHS>;

    // counts[k][s] is the number of strings of k digits with digit sum s.
    static Table countStrings() {
        Table counts{};
        counts[0][0] = 1;
        for (int length = 1; length < LENGTHS; length++) {
            for (int sum = 0; sum < SUMS; sum++) {
                for (int digit = 0; digit <= min(9, sum); digit++) {
                    counts[length][sum] += counts[length - 1][sum - digit];
                }
            }
        }
        return counts;
    }

    static long long countBelow(long long limit, int sum, const Table& counts) {
        string digits = to_string(limit);
        long long count = 0;
        for (int i = 0; i < ssize(digits); i++) {
            int digit = digits[i] - '0';
            // If this digit is smaller than the limit's, all following digits are free.
            for (int smaller = 0; smaller < digit && smaller <= sum; smaller++) {
                count += counts[ssize(digits) - i - 1][sum - smaller];
            }
            sum -= digit;
        }
        return count;
    }
};
