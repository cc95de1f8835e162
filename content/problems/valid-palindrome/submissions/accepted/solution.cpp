class Solution {
public:
    bool isPalindrome(string text) {
        int left = 0;
        int right = text.size() - 1;
        while (left < right) {
            unsigned char first = text[left];
            unsigned char last = text[right];
            if (!isalnum(first)) {
                left++;
            } else if (!isalnum(last)) {
                right--;
            } else if (tolower(first) != tolower(last)) {
                return false;
            } else {
                left++;
                right--;
            }
        }
        return true;
    }
};
