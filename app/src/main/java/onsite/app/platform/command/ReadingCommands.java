package onsite.app.platform.command;

import java.util.List;

/// The commands that only show something, and touch neither the working directory nor standard input. A running server
/// runs them several times as fast, because it has everything loaded. The launcher lists their names, too.
public final class ReadingCommands {
    private ReadingCommands() {}

    public static boolean include(List<String> words) {
        if (words.isEmpty()) {
            return false;
        }
        for (String word : words) {
            if (word.startsWith("@") || word.startsWith("--ics")) { // these name files
                return false;
            }
        }
        return switch (words.getFirst()) {
            case "problems", "stats", "today", "plan" -> true;
            case "cards" -> !words.contains("export") && !words.contains("import") && !words.contains("check");
            case "lab", "drill" -> words.size() > 1 && words.get(1).equals("list");
            default -> false;
        };
    }
}
