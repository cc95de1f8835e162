class Solution {
public:
    int finishTime(vector<int>& durations, int k) {
        priority_queue<int, vector<int>, greater<>> freeAt;
        for (int i = 0; i < k; i++) {
            freeAt.push(0);
        }
        int latest = 0;
        for (int duration : durations) {
            int end = freeAt.top() + duration;
            freeAt.pop();
            freeAt.push(end);
            latest = max(latest, end);
        }
        return latest;
    }
};
