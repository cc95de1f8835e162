class Solution {
public:
    string addStrings(string num1, string num2) {
        string digits;
        int i = ssize(num1) - 1;
        int j = ssize(num2) - 1;
        int carry = 0;
        while (i >= 0 || j >= 0 || carry > 0) {
            int sum = carry;
            if (i >= 0) {
                sum += num1[i--] - '0';
            }
            if (j >= 0) {
                sum += num2[j--] - '0';
            }
            digits.push_back('0' + sum % 10);
            carry = sum / 10;
        }
        ranges::reverse(digits);
        return digits;
    }
};
