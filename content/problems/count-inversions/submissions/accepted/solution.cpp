class Solution {
public:
    long long countInversions(vector<int>& times) {
        vector<int> buffer(times.size());
        return mergeSort(times, 0, ssize(times), buffer);
    }

private:
    // Sorts from `from` (inclusive) to `to` (exclusive). Returns the number of inversions.
    static long long mergeSort(vector<int>& times, int from, int to, vector<int>& buffer) {
        if (to - from < 2) {
            return 0;
        }
        int middle = (from + to) / 2;
        long long inversions =
            mergeSort(times, from, middle, buffer) + mergeSort(times, middle, to, buffer);
        int left = from;
        int right = middle;
        for (int i = from; i < to; i++) {
            if (right == to || (left < middle && times[left] <= times[right])) {
                buffer[i] = times[left++];
            } else {
                inversions += middle - left; // everything left in the left half is larger
                buffer[i] = times[right++];
            }
        }
        copy(buffer.begin() + from, buffer.begin() + to, times.begin() + from);
        return inversions;
    }
};
