import java.util.HashMap;
import java.util.Map;

class Solution {
    private static class Node {
        final Map<Character, Node> children = new HashMap<>();
        boolean isCode;
    }

    String[] longestCodes(String[] codes, String[] numbers) {
        Node root = new Node();
        for (String code : codes) {
            Node node = root;
            for (char digit : code.toCharArray()) {
                node = node.children.computeIfAbsent(digit, _ -> new Node());
            }
            node.isCode = true;
        }

        String[] result = new String[numbers.length];
        for (int i = 0; i < numbers.length; i++) {
            result[i] = lookUp(root, numbers[i]);
        }
        return result;
    }

    private String lookUp(Node root, String phone) {
        int longest = 0;
        Node node = root;
        for (int i = 0; i < phone.length(); i++) {
            node = node.children.get(phone.charAt(i));
            if (node == null) {
                break;
            }
            if (node.isCode) {
                longest = i + 1;
            }
        }
        return phone.substring(0, longest);
    }
}
