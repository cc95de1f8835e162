class Solution {
public:
    int countSubstrings(string s) {
        int count = 0;
        for (int center = 0; center < ssize(s); center++) {
            count += around(s, center, center) + around(s, center, center + 1);
        }
        return count;
    }

private:
    // Counts the palindromes around a letter (left == right) or a gap (left + 1 == right).
    static int around(const string& s, int left, int right) {
        int count = 0;
        while (left >= 0 && right < ssize(s) && s[left] == s[right]) {
            count++;
            left--;
            right++;
        }
        return count;
    }
};
