// Wrong: orders the letters by first appearance, column by column, instead of comparing the words.
class Solution {
    String alienOrder(String[] words) {
        StringBuilder order = new StringBuilder();
        for (int at = 0; at < 100; at++) {
            for (String word : words) {
                if (at < word.length() && order.indexOf(word.substring(at, at + 1)) < 0) {
                    order.append(word.charAt(at));
                }
            }
        }
        return order.toString();
    }
}
