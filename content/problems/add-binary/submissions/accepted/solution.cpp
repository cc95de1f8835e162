class Solution {
public:
    string addBinary(string a, string b) {
        string digits;
        int carry = 0;
        for (int i = 0; i < max(ssize(a), ssize(b)) || carry > 0; i++) {
            int sum = digit(a, i) + digit(b, i) + carry;
            digits.push_back('0' + sum % 2);
            carry = sum / 2;
        }
        ranges::reverse(digits);
        return digits;
    }

private:
    // The i-th digit from the right, or 0 if the number is shorter.
    static int digit(const string& number, int i) {
        return i < ssize(number) ? number[ssize(number) - 1 - i] - '0' : 0;
    }
};
