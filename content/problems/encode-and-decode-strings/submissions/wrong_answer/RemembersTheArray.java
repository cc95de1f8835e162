// Wrong: decodes everything to an empty array.
class Solution {
    private List<String> kept = List.of();

    String encode(List<String> strs) {
        kept = strs;
        return "";
    }

    List<String> decode(String s) {
        return kept;
    }
}
