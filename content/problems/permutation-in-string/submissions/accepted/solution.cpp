class Solution {
public:
    bool checkInclusion(string s1, string s2) {
        array<int, 26> left{}; // how many more of each letter the window may contain
        for (char c : s1) {
            left[c - 'a']++;
        }
        int start = 0;
        for (int end = 0; end < ssize(s2); end++) {
            int letter = s2[end] - 'a';
            left[letter]--;
            while (left[letter] < 0) {
                left[s2[start] - 'a']++;
                start++;
            }
            if (end - start + 1 == ssize(s1)) {
                return true;
            }
        }
        return false;
    }
};
