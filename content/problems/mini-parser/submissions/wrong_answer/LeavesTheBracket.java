// Wrong: ends every open list at the first closing bracket.
class Solution {
    private int position;

    NestedInteger deserialize(String s) {
        position = 0;
        return parse(s);
    }

    private NestedInteger parse(String s) {
        int start = position++;
        if (s.charAt(start) != '[') {
            while (position < s.length() && Character.isDigit(s.charAt(position))) {
                position++;
            }
            return new NestedInteger(Integer.parseInt(s.substring(start, position)));
        }
        NestedInteger list = new NestedInteger();
        while (s.charAt(position) != ']') {
            list.add(parse(s));
            if (s.charAt(position) == ',') {
                position++;
            }
        }
        return list;
    }
}
