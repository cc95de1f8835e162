class Solution {
public:
    int reverseBits(int n) {
        uint32_t bits = n; // unsigned, so that shifting right fills in zeros
        uint32_t reversed = 0;
        for (int i = 0; i < 32; i++) {
            reversed = (reversed << 1) | (bits & 1); // appends the lowest bit
            bits >>= 1;
        }
        return reversed;
    }
};
