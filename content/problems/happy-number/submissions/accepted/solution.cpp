class Solution {
public:
    bool isHappy(int n) {
        unordered_set<int> seen;
        while (seen.insert(n).second) {
            n = sumOfSquares(n);
        }
        return n == 1;
    }

private:
    static int sumOfSquares(int number) {
        int sum = 0;
        for (int rest = number; rest > 0; rest /= 10) {
            int digit = rest % 10;
            sum += digit * digit;
        }
        return sum;
    }
};
