class Solution {
public:
    int getSum(int a, int b) {
        while (b != 0) {
            int carries = unsigned(a & b) << 1;
            a ^= b; // adds all columns without the carries
            b = carries;
        }
        return a;
    }
};
