// Follow-up: copies the rest of the text after each string.
class Solution {
    String encode(List<String> strs) {
        var text = new StringBuilder();
        for (String each : strs) {
            text.append(each.length()).append('#').append(each);
        }
        return text.toString();
    }

    List<String> decode(String s) {
        var strs = new ArrayList<String>();
        while (!s.isEmpty()) {
            int hash = s.indexOf('#');
            int end = hash + 1 + Integer.parseInt(s.substring(0, hash));
            strs.add(s.substring(hash + 1, end));
            s = s.substring(end);
        }
        return strs;
    }
}
