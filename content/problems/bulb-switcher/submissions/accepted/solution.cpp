class Solution {
public:
    int bulbSwitch(int n) {
        // Only perfect squares have an odd number of divisors.
        return (int) sqrt(n);
    }
};
