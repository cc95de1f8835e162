class Solution {
public:
    int minTime(vector<int>& first, vector<int>& second, int moveTime) {
        int onFirst = 0; // the minimum time so far, ending on the first machine
        int onSecond = 0; // the same for the second machine
        for (int i = 0; i < ssize(first); i++) {
            int nextFirst = first[i] + min(onFirst, onSecond + moveTime);
            int nextSecond = second[i] + min(onSecond, onFirst + moveTime);
            onFirst = nextFirst;
            onSecond = nextSecond;
        }
        return min(onFirst, onSecond);
    }
};
