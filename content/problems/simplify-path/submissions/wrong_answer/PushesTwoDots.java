import java.util.ArrayDeque;

// Wrong: treats `..` as an ordinary name at the root.
class Solution {
    String simplifyPath(String path) {
        var names = new ArrayDeque<String>();
        for (String part : path.split("/")) {
            if (part.equals("..") && !names.isEmpty()) {
                names.removeLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                names.addLast(part);
            }
        }
        return "/" + String.join("/", names);
    }
}
