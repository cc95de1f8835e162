// Wrong: uses a comma as the separator, although the strings can contain commas.
class Solution {
    String encode(List<String> strs) {
        var text = new StringBuilder();
        for (String each : strs) {
            text.append(each).append(',');
        }
        return text.toString();
    }

    List<String> decode(String s) {
        var strs = new ArrayList<String>();
        int at = 0;
        while (at < s.length()) {
            int comma = s.indexOf(',', at);
            strs.add(s.substring(at, comma));
            at = comma + 1;
        }
        return strs;
    }
}
