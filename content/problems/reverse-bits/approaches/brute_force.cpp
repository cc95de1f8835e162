class Solution {
public:
    int reverseBits(int n) {
        string padded = bitset<32>(n).to_string();
        reverse(padded.begin(), padded.end());
        return bitset<32>(padded).to_ulong();
    }
};
