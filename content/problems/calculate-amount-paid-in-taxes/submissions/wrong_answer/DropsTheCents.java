// Wrong: rounds the total tax down to an integer.
class Solution {
    double calculateTax(int[][] brackets, int income) {
        int cents = 0;
        int taxed = 0;
        for (int[] bracket : brackets) {
            int reached = Math.min(income, bracket[0]);
            cents += (reached - taxed) * bracket[1];
            taxed = reached;
        }
        return cents / 100;
    }
}
