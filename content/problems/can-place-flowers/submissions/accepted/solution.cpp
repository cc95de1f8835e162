class Solution {
public:
    bool canPlaceFlowers(vector<int>& flowerbed, int n) {
        int planted = 0;
        bool leftEmpty = true;
        for (int i = 0; i < ssize(flowerbed); i++) {
            bool rightEmpty = i == ssize(flowerbed) - 1 || flowerbed[i + 1] == 0;
            if (leftEmpty && flowerbed[i] == 0 && rightEmpty) {
                planted++;
                leftEmpty = false;
            } else {
                leftEmpty = flowerbed[i] == 0;
            }
        }
        return planted >= n;
    }
};
