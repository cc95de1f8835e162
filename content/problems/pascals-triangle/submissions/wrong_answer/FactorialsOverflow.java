import java.util.ArrayList;
import java.util.List;

// Wrong: computes entries from factorials, which overflow a 64-bit integer at `21!`.
class Solution {
    List<List<Integer>> generate(int numRows) {
        List<List<Integer>> triangle = new ArrayList<>();
        for (int r = 0; r < numRows; r++) {
            List<Integer> row = new ArrayList<>();
            for (int j = 0; j <= r; j++) {
                row.add((int) (factorial(r) / factorial(j) / factorial(r - j)));
            }
            triangle.add(row);
        }
        return triangle;
    }

    private long factorial(int n) {
        return n == 0 ? 1 : n * factorial(n - 1);
    }
}
