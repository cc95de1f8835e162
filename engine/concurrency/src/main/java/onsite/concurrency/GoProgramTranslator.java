package onsite.concurrency;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import onsite.exercise.text.HumanFormat;

/// Translates a kata's test programs from Java to Go. The kata's `go` folder has the Go code, and extra programs where
/// translation isn't enough.
final class GoProgramTranslator {
    private static final Pattern DECLARATION = Pattern.compile("\\bvar (\\w+) =");
    private static final Pattern NEW = Pattern.compile("\\bnew (\\w+)(<[\\w, ]*>)?\\(");
    private static final Pattern REPEAT = Pattern.compile("^repeat\\((\\d+), i -> (?:\\{ )?(.*?)(?:; \\})?\\)$");
    private static final Pattern BLOCK = Pattern.compile("\\(\\) -> \\{ (.*?); \\}");
    private static final Pattern LAMBDA = Pattern.compile("\\(\\) -> (\\w+\\(\"[^\"]*\"\\))");
    private static final Pattern PRINTER = Pattern.compile("(\\w+) -> print\\(\"\" \\+ \\1\\)");
    private static final Pattern METHOD = Pattern.compile("(?<=\\.)[a-z]\\w*(?=\\()");

    private static final Map<String, String> WORDS = Map.of(
            "new Phaser(", "newMeeting(",
            "arriveAndAwaitAdvance", "wait",
            "new AtomicLong()", "new(atomic.Int64)",
            "() -> time.get()", "time.Load",
            "time.set(", "time.store(",
            "time.addAndGet(", "time.add(",
            "throw new IllegalStateException()", "panic(\"failed\")");

    private GoProgramTranslator() {}

    static List<Kata.Program> programs(List<Kata.Program> java) {
        return java.stream()
                .filter(program -> !program.interrupts())
                .map(program -> program.translated(GoProgramTranslator::translated))
                .toList();
    }

    /// Translates the few expressions that programs consist of, such as `lock.lockRead()` or `var
    /// queue = new BoundedQueue<String>(1)`.
    static String translated(String java) {
        String go = java;
        for (var word : WORDS.entrySet()) {
            go = go.replace(word.getKey(), word.getValue());
        }
        go = DECLARATION.matcher(go).replaceAll("$1 :=");
        go = NEW.matcher(go).replaceAll("New$1(");
        go = REPEAT.matcher(go).replaceAll("repeat($1, func(i int) { $2 })");
        go = BLOCK.matcher(go).replaceAll("func() { $1 }");
        go = LAMBDA.matcher(go).replaceAll("func() { $1 }");
        go = PRINTER.matcher(go).replaceAll("func($1 int) { print(fmt.Sprint($1)) }");
        return METHOD.matcher(go).replaceAll(method -> HumanFormat.capitalize(method.group()));
    }
}
