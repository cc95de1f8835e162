class Solution {
public:
    bool canFinish(int numCourses, vector<vector<int>>& prerequisites) {
        vector<int> indegree(numCourses); // unfinished prerequisites of each course
        vector<vector<int>> dependents(numCourses);
        for (const auto& pair : prerequisites) {
            dependents[pair[1]].push_back(pair[0]);
            indegree[pair[0]]++;
        }

        queue<int> ready;
        for (int course = 0; course < numCourses; course++) {
            if (indegree[course] == 0) {
                ready.push(course);
            }
        }
        int finished = 0;
        while (!ready.empty()) {
            int required = ready.front();
            ready.pop();
            finished++;
            for (int course : dependents[required]) {
                if (--indegree[course] == 0) {
                    ready.push(course);
                }
            }
        }
        return finished == numCourses; // courses on a cycle never become ready
    }
};
