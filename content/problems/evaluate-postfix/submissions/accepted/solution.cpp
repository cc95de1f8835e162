class Solution {
public:
    long long evalRPN(vector<string>& tokens) {
        stack<long long> values; // operands waiting for an operator
        for (const string& token : tokens) {
            if (isdigit(token.back())) {
                values.push(stoll(token));
            } else {
                long long right = values.top();
                values.pop();
                values.top() = apply(token[0], values.top(), right);
            }
        }
        return values.top();
    }

private:
    static long long apply(char op, long long left, long long right) {
        switch (op) {
            case '+':
                return left + right;
            case '-':
                return left - right;
            case '*':
                return left * right;
            default:
                return left / right;
        }
    }
};
