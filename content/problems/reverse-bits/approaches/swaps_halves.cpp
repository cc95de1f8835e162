class Solution {
public:
    int reverseBits(int n) {
        uint32_t bits = n; // unsigned, so that shifting right fills in zeros
        bits = (bits >> 16) | (bits << 16);
        bits = ((bits >> 8) & 0x00FF00FF) | ((bits & 0x00FF00FF) << 8);
        bits = ((bits >> 4) & 0x0F0F0F0F) | ((bits & 0x0F0F0F0F) << 4);
        bits = ((bits >> 2) & 0x33333333) | ((bits & 0x33333333) << 2);
        return ((bits >> 1) & 0x55555555) | ((bits & 0x55555555) << 1);
    }
};
