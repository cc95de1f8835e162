class Solution {
public:
    vector<string> kinds(vector<vector<int>>& pairs) {
        vector<string> result;
        for (const auto& p : pairs) {
            result.push_back(kind({p[0], p[1]}, {p[2], p[3]}, {p[4], p[5]}, {p[6], p[7]}));
        }
        return result;
    }

private:
    struct Point {
        long long x;
        long long y;
    };

    static string kind(Point a, Point b, Point c, Point d) {
        int sideOfA = side(c, d, a);
        int sideOfB = side(c, d, b);
        int sideOfC = side(a, b, c);
        int sideOfD = side(a, b, d);
        if (sideOfA == 0 && sideOfB == 0 && sideOfC == 0) {
            return kindOnOneLine(shared(a.x, b.x, c.x, d.x), shared(a.y, b.y, c.y, d.y));
        }
        int first = sideOfA * sideOfB;
        int second = sideOfC * sideOfD;
        if (first > 0 || second > 0) {
            return "none";
        }
        return first < 0 && second < 0 ? "cross" : "touch";
    }

    static string kindOnOneLine(long long sharedX, long long sharedY) {
        if (sharedX < 0 || sharedY < 0) {
            return "none";
        }
        return sharedX == 0 && sharedY == 0 ? "touch" : "overlap";
    }

    // The length of the overlap of the ranges a to b and c to d; negative if there's a gap.
    static long long shared(long long a, long long b, long long c, long long d) {
        return min(max(a, b), max(c, d)) - max(min(a, b), min(c, d));
    }

    // Cross product: 1 if r is to the left of the line from p to q, -1 to the right, 0 on it.
    static int side(Point p, Point q, Point r) {
        long long cross = (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x);
        return (cross > 0) - (cross < 0);
    }
};
