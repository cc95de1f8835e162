// Wrong: counts papers in input order, including early ones that have too few citations for the
// final `h`.
class Solution {
    int hIndex(int[] citations) {
        int h = 0;
        for (int count : citations) {
            if (count > h) {
                h++;
            }
        }
        return h;
    }
}
