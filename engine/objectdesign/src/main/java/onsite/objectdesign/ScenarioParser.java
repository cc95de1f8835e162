package onsite.objectdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.catalog.yaml.ErrorSink;

/// Reads `scenarios.md`.
///
///     ## Stage 2
///
///     - **One minute costs an hour.** [R] 10:00 Car A parks. 10:01 Car A pays 400.
final class ScenarioParser {
    private static final Pattern STAGE = Pattern.compile("## Stage (\\d+)");
    private static final Pattern SCENARIO = Pattern.compile("- \\*\\*(.+?)\\.?\\*\\* \\[(.*?)] (.+)");
    private static final Pattern END = Pattern.compile("\\.(?: |$)");

    private ScenarioParser() {}

    static List<Scenario> read(String text, ErrorSink mistakes) {
        var scenarios = new ArrayList<Scenario>();
        int stage = 0;
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            Matcher heading = STAGE.matcher(line);
            Matcher scenario = SCENARIO.matcher(line);
            if (heading.matches()) {
                stage = Integer.parseInt(heading.group(1));
            } else if (scenario.matches() && stage > 0) {
                scenarios.add(new Scenario(scenario.group(1), stage, scenario.group(2), steps(scenario.group(3))));
            } else if (line.startsWith("-")) {
                mistakes.at(i + 1, "a scenario is written like - **One car.** [R] Car A parks. Car B is" + " refused.");
            }
        }
        return scenarios;
    }

    private static List<String> steps(String text) {
        return Stream.of(END.split(text))
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .toList();
    }
}
