class Solution {
public:
    string multiply(string num1, string num2) {
        vector<int> digits(num1.size() + num2.size());
        for (int i = ssize(num1) - 1; i >= 0; i--) {
            for (int j = ssize(num2) - 1; j >= 0; j--) {
                int sum = digits[i + j + 1] + (num1[i] - '0') * (num2[j] - '0');
                digits[i + j + 1] = sum % 10;
                digits[i + j] += sum / 10;
            }
        }
        string product;
        for (int digit : digits) {
            if (digit != 0 || !product.empty()) {
                product.push_back('0' + digit);
            }
        }
        return product.empty() ? "0" : product;
    }
};
