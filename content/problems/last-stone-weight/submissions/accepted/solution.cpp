class Solution {
public:
    int lastStoneWeight(vector<int>& stones) {
        priority_queue<int> heaviestFirst(stones.begin(), stones.end());
        while (heaviestFirst.size() > 1) {
            int first = heaviestFirst.top();
            heaviestFirst.pop();
            int second = heaviestFirst.top();
            heaviestFirst.pop();
            // If both break, this adds a stone of weight 0, which changes nothing.
            heaviestFirst.push(first - second);
        }
        return heaviestFirst.top();
    }
};
