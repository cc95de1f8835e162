class Slope {
public:
    Slope(vector<int>& heights, int k, int direction)
        : heights(heights), direction(direction), end(k) {}

    bool settle() {
        extend();
        if (steps.empty()) {
            return false;
        }
        int column = steps.top();
        heights[column]++;
        if (heights[column] == heights[column - direction]) {
            steps.pop();
        }
        addStepAfter(column);
        return true;
    }

    void addStepAfter(int column) {
        if (column != end) {
            steps.push(column + direction);
        }
    }

private:
    vector<int>& heights;
    int direction;
    int end; // the farthest column that a drop can reach
    stack<int> steps;

    void extend() {
        int next = end + direction;
        while (next >= 0 && next < ssize(heights) && heights[next] <= heights[end]) {
            if (heights[next] < heights[end]) {
                steps.push(next);
            }
            end = next;
            next += direction;
        }
    }
};

class Solution {
public:
    vector<int> pourWater(vector<int>& heights, int volume, int k) {
        Slope left(heights, k, -1);
        Slope right(heights, k, 1);
        for (int drop = 0; drop < volume; drop++) {
            if (!left.settle() && !right.settle()) {
                heights[k]++;
                left.addStepAfter(k);
                right.addStepAfter(k);
            }
        }
        return heights;
    }
};
