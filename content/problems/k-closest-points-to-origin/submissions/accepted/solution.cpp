class Solution {
public:
    vector<vector<int>> kClosest(vector<vector<int>>& points, int k) {
        priority_queue<pair<int, int>> farthestFirst; // distance and index
        for (int i = 0; i < ssize(points); i++) {
            farthestFirst.emplace(distance(points[i]), i);
            if (ssize(farthestFirst) > k) {
                farthestFirst.pop();
            }
        }
        vector<vector<int>> closest;
        while (!farthestFirst.empty()) {
            closest.push_back(points[farthestFirst.top().second]);
            farthestFirst.pop();
        }
        return closest;
    }

private:
    // Squared, which doesn't change the order.
    static int distance(const vector<int>& point) {
        return point[0] * point[0] + point[1] * point[1];
    }
};
