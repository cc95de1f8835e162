class Solution {
public:
    int fewestDeletions(vector<int>& sizes, int needed) {
        ranges::sort(sizes, greater());
        int freed = 0;
        for (int i = 0; i < ssize(sizes); i++) {
            freed += sizes[i];
            if (freed >= needed) {
                return i + 1;
            }
        }
        return -1;
    }
};
