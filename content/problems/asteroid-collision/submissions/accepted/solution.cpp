class Solution {
public:
    vector<int> asteroidCollision(vector<int>& asteroids) {
        vector<int> survivors; // a stack: the rightmost one is on top
        for (int asteroid : asteroids) {
            bool survives = true;
            while (survives && asteroid < 0 && !survivors.empty() && survivors.back() > 0) {
                int size = survivors.back();
                survives = size < -asteroid;
                if (size <= -asteroid) {
                    survivors.pop_back();
                }
            }
            if (survives) {
                survivors.push_back(asteroid);
            }
        }
        return survivors;
    }
};
