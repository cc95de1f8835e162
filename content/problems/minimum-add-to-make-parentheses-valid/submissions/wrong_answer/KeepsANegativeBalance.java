// Wrong: leaves the balance negative after inserting a `(` for an unmatched `)`.
class Solution {
    int minAddToMakeValid(String s) {
        int balance = 0;
        int inserted = 0;
        for (char c : s.toCharArray()) {
            balance += c == '(' ? 1 : -1;
            if (balance < 0) {
                inserted++;
            }
        }
        return inserted + Math.max(0, balance);
    }
}
