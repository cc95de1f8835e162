class Solution {
public:
    vector<vector<int>> suffixArray(string text) {
        int n = ssize(text);
        vector<int> order = sequence(0, n);
        ranges::sort(order, {}, [&](int suffix) { return text[suffix]; });
        vector<int> rank = ranks(order, vector<int>(text.begin(), text.end()), 0);
        for (int length = 1; length < n; length *= 2) {
            order = sortedByRank(sortedBySecondHalf(order, length), rank);
            rank = ranks(order, rank, length);
        }
        return {order, commonLengths(text, order, rank)};
    }

private:
    static vector<int> sequence(int first, int count) {
        vector<int> values(count);
        iota(values.begin(), values.end(), first);
        return values;
    }

    // Sorts the suffixes by their characters after the first `length` ones.
    static vector<int> sortedBySecondHalf(const vector<int>& order, int length) {
        vector<int> sorted = sequence(ssize(order) - length, length); // no second half
        for (int suffix : order) {
            if (suffix >= length) {
                sorted.push_back(suffix - length);
            }
        }
        return sorted;
    }

    // Counting sort. The rank of a suffix is the first index of suffixes with equal keys.
    static vector<int> sortedByRank(const vector<int>& suffixes, const vector<int>& rank) {
        vector<int> free = sequence(0, ssize(suffixes));
        vector<int> sorted(suffixes.size());
        for (int suffix : suffixes) {
            sorted[free[rank[suffix]]++] = suffix;
        }
        return sorted;
    }

    // Prefix doubling: computes ranks for twice as many characters.
    static vector<int> ranks(const vector<int>& order, const vector<int>& before, int length) {
        int n = ssize(order);
        vector<int> rank(n);
        for (int position = 1; position < n; position++) {
            int a = order[position - 1];
            int b = order[position];
            bool same = before[a] == before[b] && max(a, b) + length < n &&
                        before[a + length] == before[b + length];
            rank[b] = same ? rank[a] : position;
        }
        return rank;
    }

    // Kasai's algorithm. The final rank of a suffix is its position in `order`.
    static vector<int> commonLengths(const string& text, const vector<int>& order,
                                     const vector<int>& rank) {
        int n = ssize(order);
        vector<int> lengths(n);
        int common = 0;
        for (int suffix = 0; suffix < n; suffix++) {
            if (rank[suffix] > 0) {
                int previous = order[rank[suffix] - 1];
                int end = n - max(suffix, previous);
                while (common < end && text[suffix + common] == text[previous + common]) {
                    common++;
                }
                lengths[rank[suffix]] = common;
                common = max(common - 1, 0); // the next suffix shares at least this much
            }
        }
        return lengths;
    }
};
