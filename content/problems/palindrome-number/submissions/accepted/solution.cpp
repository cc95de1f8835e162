class Solution {
public:
    bool isPalindrome(int x) {
        if (x < 0 || (x % 10 == 0 && x != 0)) {
            return false;
        }
        int tail = 0; // the removed digits, reversed
        while (x > tail) {
            tail = tail * 10 + x % 10;
            x /= 10;
        }
        return x == tail || x == tail / 10;
    }
};
