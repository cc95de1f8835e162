class Solution {
public:
    vector<int> findOrder(int numCourses, vector<vector<int>>& prerequisites) {
        vector<int> indegree(numCourses); // prerequisites not taken yet
        vector<vector<int>> dependents(numCourses);
        for (const auto& pair : prerequisites) {
            dependents[pair[1]].push_back(pair[0]);
            indegree[pair[0]]++;
        }
        // `order` is also the queue: courses before `next` are taken, the others are available.
        vector<int> order;
        for (int course = 0; course < numCourses; course++) {
            if (indegree[course] == 0) {
                order.push_back(course);
            }
        }
        for (int next = 0; next < ssize(order); next++) {
            for (int course : dependents[order[next]]) {
                if (--indegree[course] == 0) {
                    order.push_back(course);
                }
            }
        }
        // Courses on a cycle never become available.
        return ssize(order) == numCourses ? order : vector<int>{};
    }
};
