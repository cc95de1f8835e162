package onsite.concurrency;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Translates a kata's test programs from Java to Python. The kata's `python` folder has the Python code, and extra
/// programs where translation isn't enough.
final class PythonProgramTranslator {
    private static final Pattern TEXT = Pattern.compile("\"([\\w ]+)\" \\+ (\\w+)");
    private static final Pattern DECLARATION = Pattern.compile("\\b(var|[A-Z]\\w*(<[\\w, ]*>)?) (?=\\w+ =)");
    private static final Pattern NEW = Pattern.compile("\\bnew (\\w+)(<[\\w, ]*>)?\\(");
    private static final Pattern LIST = Pattern.compile("List\\.of\\(([^()]*)\\)");
    private static final Pattern BLOCK = Pattern.compile("(\\(\\)|\\w+) -> \\{ ?(.*?) ?\\}");
    private static final Pattern LAMBDA = Pattern.compile("(\\w+) -> ");
    private static final Pattern METHOD = Pattern.compile("(?<=\\.)[a-z]+[A-Z]\\w*(?=\\()");

    private static final String RETURN = "return ";

    private PythonProgramTranslator() {}

    /// Includes programs that interrupt a thread: in Python, they cancel asyncio tasks.
    static List<Kata.Program> programs(List<Kata.Program> java) {
        return java.stream()
                .map(program -> program.translated(PythonProgramTranslator::translated))
                .toList();
    }

    /// Translates the few expressions that programs consist of, such as `lock.lockRead()` or `var
    /// queue = new BoundedQueue<String>(1)`. `program.py` and `tasks.py` define `Meeting` and
    /// `fail`.
    static String translated(String java) {
        String python = java.replace("new Phaser(", "Meeting(")
                .replace("arriveAndAwaitAdvance", "wait")
                .replace("mustForget(", "must_forget(")
                .replace(".await(", ".wait(")
                .replace("throw new IllegalStateException()", "fail()")
                .replace("\"\" + ", "");
        python = TEXT.matcher(python).replaceAll("f\"$1{$2}\"");
        python = DECLARATION.matcher(python).replaceAll("");
        python = NEW.matcher(python).replaceAll("$1(");
        python = LIST.matcher(python).replaceAll("[$1]");
        python = BLOCK.matcher(python).replaceAll(PythonProgramTranslator::lambda);
        python = LAMBDA.matcher(python.replace("() -> ", "lambda: ")).replaceAll("lambda $1: ");
        return METHOD.matcher(python).replaceAll(method -> snakeCase(method.group()));
    }

    /// A Python lambda is a single expression, so several calls become the elements of a tuple.
    private static String lambda(MatchResult block) {
        String parameter = block.group(1).equals("()") ? "" : " " + block.group(1);
        String calls = String.join(", ", block.group(2).split("; ?"));
        boolean returns = calls.contains(RETURN);
        String body = calls.replace(RETURN, "");
        if (calls.isEmpty()) {
            body = "None";
        } else if (block.group(2).contains("; ")) {
            body = "(" + body + ")" + (returns ? "[-1]" : "");
        }
        return Matcher.quoteReplacement("lambda" + parameter + ": " + body);
    }

    private static String snakeCase(String name) {
        return name.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
    }
}
