package onsite.linearizability;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Short notation for histories: `1 read` starts an operation of client 1, `1 = 5` ends it with the
/// result 5, `1 ok` ends it without one, and `1 read = 5` does both. `1 fail` and `1 info` end it,
/// too.
final class Script {
    private Script() {}

    static History history(String... lines) {
        var recorder = new HistoryRecorder();
        for (String line : lines) {
            String[] sides = line.split(" = ?", -1);
            String[] words = sides[0].split(" ");
            int process = Integer.parseInt(words[0]);
            String word = words.length > 1 ? words[1] : "ok";
            switch (word) {
                case "ok" -> recorder.ok(process, sides.length > 1 ? value(sides[1]) : null);
                case "fail" -> recorder.fail(process);
                case "info" -> recorder.info(process);
                default -> {
                    String key = words.length > 3 ? words[2] : "";
                    Object argument = words.length > 2 ? value(words[words.length - 1]) : null;
                    recorder.invoke(process, word, key, argument);
                    if (sides.length > 1) {
                        recorder.ok(process, value(sides[1]));
                    }
                }
            }
        }
        return recorder.history();
    }

    private static @Nullable Object value(String text) {
        if (text.startsWith("[")) {
            List<@Nullable Object> list = new ArrayList<>();
            for (String each : text.substring(1, text.length() - 1).split(",")) {
                if (!each.isEmpty()) {
                    list.add(value(each));
                }
            }
            return list;
        }
        return switch (text) {
            case "", "null" -> null;
            case "true" -> true;
            case "false" -> false;
            default -> text.matches("-?\\d+") ? (Object) Long.valueOf(text) : text;
        };
    }
}
