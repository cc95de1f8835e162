class Solution {
public:
    vector<vector<int>> convexHull(vector<vector<int>>& points) {
        ranges::sort(points); // by x, then y
        points.erase(unique(points.begin(), points.end()), points.end());
        vector<Point> hull;
        extend(hull, points, 1);
        ranges::reverse(points);
        extend(hull, points, ssize(hull));
        hull.pop_back(); // the upper hull ends where the lower one starts
        return hull;
    }

private:
    using Point = vector<int>;

    // Appends one half of the hull, which only turns left. The first `settled` points stay.
    static void extend(vector<Point>& hull, const vector<Point>& points, int settled) {
        for (const Point& point : points) {
            while (ssize(hull) > settled && turn(hull[hull.size() - 2], hull.back(), point) <= 0) {
                hull.pop_back();
            }
            hull.push_back(point);
        }
    }

    // Cross product: positive if the path from a over b to c turns left. At most 8 · 10^18.
    static long long turn(const Point& a, const Point& b, const Point& c) {
        long long x = a[0];
        long long y = a[1];
        return (b[0] - x) * (c[1] - y) - (b[1] - y) * (c[0] - x);
    }
};
