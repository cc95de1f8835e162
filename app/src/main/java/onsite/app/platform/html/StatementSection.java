package onsite.app.platform.html;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A section of a problem statement. A code block tagged `story` becomes a table; everything else is prose.
public sealed interface StatementSection {
    record Prose(Html html) implements StatementSection {}

    /// An example, step by step.
    record Story(List<Step> steps) implements StatementSection {
        public Story {
            steps = List.copyOf(steps);
        }
    }

    /// @param time may be empty
    /// @param note the step's outcome; may be empty
    record Step(String time, String what, String note) {
        private static final Pattern COLUMNS = Pattern.compile("\\s{2,}");
        private static final Pattern TIME =
                Pattern.compile("\\d\\d:\\d\\d|[Dd]ay \\d+|(Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)day");

        private static Step of(String line) {
            List<String> columns = Arrays.asList(COLUMNS.split(line.strip()));
            int times = 0;
            while (times < columns.size() - 1
                    && TIME.matcher(columns.get(times)).matches()) {
                times++;
            }
            return new Step(
                    String.join(" ", columns.subList(0, times)),
                    columns.get(times),
                    String.join(" ", columns.subList(times + 1, columns.size())));
        }
    }

    static List<StatementSection> of(String markdown) {
        return Markdown.split(
                markdown,
                Prose::new,
                (code, _) -> "story".equals(code.getInfo())
                        ? Optional.of(new Story(
                                code.getLiteral().lines().map(Step::of).toList()))
                        : Optional.empty());
    }
}
