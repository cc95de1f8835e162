class Solution {
public:
    vector<int> modularPowers(vector<vector<long long>>& queries) {
        vector<int> remainders;
        for (const auto& query : queries) {
            remainders.push_back(power(query[0] % query[2], query[1], query[2]));
        }
        return remainders;
    }

private:
    // The base is less than the modulus, so no product exceeds 62 bits.
    static long long power(long long base, long long exponent, long long modulus) {
        if (exponent == 0) {
            return 1 % modulus;
        }
        long long root = power(base, exponent / 2, modulus);
        long long square = root * root % modulus;
        return exponent % 2 == 0 ? square : square * base % modulus;
    }
};
