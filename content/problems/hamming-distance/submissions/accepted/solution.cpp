class Solution {
public:
    int hammingDistance(vector<long long>& first, vector<long long>& second) {
        int distance = 0;
        for (int i = 0; i < ssize(first); i++) {
            distance += popcount((unsigned long long) (first[i] ^ second[i]));
        }
        return distance;
    }
};
