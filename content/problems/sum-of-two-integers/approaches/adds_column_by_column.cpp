class Solution {
public:
    int getSum(int a, int b) {
        // Unsigned, so that a bit simply drops out at the left.
        uint32_t sum = 0;
        uint32_t carry = 0;
        for (uint32_t column = 1; column != 0; column <<= 1) {
            uint32_t x = a & column;
            uint32_t y = b & column;
            sum |= x ^ y ^ carry;
            carry = ((x & y) | (x & carry) | (y & carry)) << 1;
        }
        return sum; // the same 32 bits, signed
    }
};
