class Solution {
public:
    vector<int> findBuildings(vector<int>& heights) {
        vector<int> views;
        int tallest = 0;
        for (int i = ssize(heights) - 1; i >= 0; i--) {
            if (heights[i] > tallest) {
                views.push_back(i);
                tallest = heights[i];
            }
        }
        ranges::reverse(views);
        return views;
    }
};
