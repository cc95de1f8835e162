class Solution {
public:
    bool canFinish(int numCourses, vector<vector<int>>& prerequisites) {
        vector<vector<int>> dependents(numCourses);
        for (const auto& pair : prerequisites) {
            dependents[pair[1]].push_back(pair[0]);
        }
        for (int course = 0; course < numCourses; course++) {
            if (reachesItself(course, dependents)) {
                return false;
            }
        }
        return true;
    }

private:
    static bool reachesItself(int start, const vector<vector<int>>& dependents) {
        vector<bool> seen(dependents.size());
        vector<int> stack = {start};
        while (!stack.empty()) {
            int required = stack.back();
            stack.pop_back();
            for (int course : dependents[required]) {
                if (!seen[course]) {
                    seen[course] = true;
                    stack.push_back(course);
                }
            }
        }
        return seen[start];
    }
};
