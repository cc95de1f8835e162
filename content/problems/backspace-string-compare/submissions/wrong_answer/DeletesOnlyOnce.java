// Wrong: deletes only one letter for a run of backspaces, so `ab##` leaves `a`.
class Solution {
    boolean backspaceCompare(String s, String t) {
        return typed(s).equals(typed(t));
    }

    private static String typed(String keys) {
        return keys.replaceAll("[a-z]#", "").replace("#", "");
    }
}
