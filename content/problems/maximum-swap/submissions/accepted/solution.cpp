class Solution {
public:
    int maximumSwap(int num) {
        string digits = to_string(num);
        array<int, 10> last{};
        for (int i = 0; i < ssize(digits); i++) {
            last[digits[i] - '0'] = i;
        }
        for (int i = 0; i < ssize(digits); i++) {
            for (char larger = '9'; larger > digits[i]; larger--) {
                int j = last[larger - '0'];
                if (j > i) {
                    swap(digits[i], digits[j]);
                    return stoi(digits);
                }
            }
        }
        return num;
    }
};
