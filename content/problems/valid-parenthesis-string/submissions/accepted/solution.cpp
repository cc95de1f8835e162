class Solution {
public:
    bool checkValidString(string s) {
        // How many parentheses can be open: any number from the lowest to the highest.
        int lowest = 0;
        int highest = 0;
        for (char character : s) {
            lowest += character == '(' ? 1 : -1;
            highest += character == ')' ? -1 : 1;
            if (highest < 0) {
                return false;
            }
            lowest = max(lowest, 0);
        }
        return lowest == 0;
    }
};
