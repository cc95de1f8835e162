// Wrong: ignores drift to the east or west.
class Solution {
    boolean isRobotBounded(String instructions) {
        int[] steps = new int[4];
        int heading = 0;
        for (int i = 0; i < instructions.length(); i++) {
            switch (instructions.charAt(i)) {
                case 'R' -> heading = (heading + 1) % 4;
                case 'L' -> heading = (heading + 3) % 4;
                default -> steps[heading]++;
            }
        }
        boolean isAtOrigin = steps[0] == steps[2];
        return isAtOrigin || heading != 0;
    }
}
