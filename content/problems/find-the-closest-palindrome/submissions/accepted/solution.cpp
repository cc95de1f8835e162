class Solution {
public:
    string nearestPalindromic(string n) {
        long long value = stoll(n);
        int length = ssize(n);
        string firstHalf = n.substr(0, length - length / 2);
        long long half = stoll(firstHalf);
        long long power = stoll("1" + string(length - 1, '0'));
        set<long long> candidates{power - 1, power * 10 + 1};
        for (long long start : {half - 1, half, half + 1}) {
            string left = to_string(start);
            if (left.size() == firstHalf.size()) {
                string right = left.substr(0, length / 2);
                ranges::reverse(right);
                candidates.insert(stoll(left + right));
            }
        }
        candidates.erase(value);
        // The set is sorted, so the smaller candidate wins a tie.
        auto distance = [&](long long candidate) { return abs(candidate - value); };
        return to_string(ranges::min(candidates, {}, distance));
    }
};
