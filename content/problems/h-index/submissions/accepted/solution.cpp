class Solution {
public:
    int hIndex(vector<int>& citations) {
        int n = ssize(citations);
        vector<int> papersWith(n + 1);
        for (int count : citations) {
            papersWith[min(count, n)]++;
        }
        int h = n;
        int papers = papersWith[n]; // with at least h citations
        while (papers < h) {
            h--;
            papers += papersWith[h];
        }
        return h;
    }
};
