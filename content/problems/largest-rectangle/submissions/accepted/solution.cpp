class Solution {
public:
    long long largestRectangleArea(vector<int>& heights) {
        long long largest = 0;
        stack<int> open; // monotonic: indices with increasing heights
        for (int bar = 0; bar <= ssize(heights); bar++) {
            int current = bar < ssize(heights) ? heights[bar] : 0; // the end is a border for all
            while (!open.empty() && heights[open.top()] >= current) {
                long long height = heights[open.top()];
                open.pop();
                int left = open.empty() ? -1 : open.top();
                largest = max(largest, height * (bar - left - 1));
            }
            open.push(bar);
        }
        return largest;
    }
};
