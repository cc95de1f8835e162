class Solution {
public:
    bool isRobotBounded(string instructions) {
        array<int, 4> steps{}; // north, east, south, west
        int heading = 0;
        for (char instruction : instructions) {
            if (instruction == 'R') {
                heading = (heading + 1) % 4;
            } else if (instruction == 'L') {
                heading = (heading + 3) % 4;
            } else {
                steps[heading]++;
            }
        }
        bool isAtOrigin = steps[0] == steps[2] && steps[1] == steps[3];
        return isAtOrigin || heading != 0;
    }
};
