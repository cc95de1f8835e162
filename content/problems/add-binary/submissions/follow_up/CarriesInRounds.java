// Adds without carrying, then adds the carries the same way, until there are none.
// A carry that runs through all digits takes n rounds of n steps.
class Solution {
    String addBinary(String a, String b) {
        int length = Math.max(a.length(), b.length()) + 1;
        String sum = "0".repeat(length - a.length()) + a;
        String carries = "0".repeat(length - b.length()) + b;
        while (carries.contains("1")) {
            var nextSum = new StringBuilder();
            var nextCarries = new StringBuilder();
            for (int i = 0; i < length; i++) {
                nextSum.append(sum.charAt(i) == carries.charAt(i) ? '0' : '1');
                boolean carry = sum.charAt(i) == '1' && carries.charAt(i) == '1';
                nextCarries.append(carry ? '1' : '0');
            }
            sum = nextSum.toString();
            carries = nextCarries.substring(1) + "0";
        }
        int start = sum.indexOf('1');
        return start < 0 ? "0" : sum.substring(start);
    }
}
