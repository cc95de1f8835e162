package onsite.integration.scenario;

import java.util.List;
import java.util.stream.IntStream;
import onsite.exercise.text.HumanFormat;

/// The part of a run that the candidate sees. Judgements store it as JSON.
///
/// @param rule the one that was broken; empty if none
/// @param exchanges the number of all, including those without a row
/// @param printed the end of the program's output
public record Transcript(String rule, int exchanges, List<Row> rows, String printed) {
    private static final int ROWS_MAX = 12;
    private static final int WHOLE_ROWS_MAX = 80;
    private static final int CELL_CHARACTERS_MAX = 100;

    /// @param millis since the first exchange, on the scenario's clock
    /// @param incoming whether Onsite sent the request
    /// @param proof whether it shows the broken rule
    /// @param details the headers and bodies; may be empty
    public record Row(
            int number,
            long millis,
            boolean incoming,
            String request,
            String response,
            String note,
            boolean proof,
            String details) {}

    /// A long run keeps its proof with the exchanges just before it, its beginning and its end.
    ///
    /// @param whole whether to keep more rows, each with headers and bodies
    public static Transcript of(ScenarioLog<?> log, String printed, boolean whole) {
        List<Exchange> all = log.exchanges();
        List<Exchange> proof = log.violation().map(ScenarioLog.Violation::proof).orElse(List.of());
        int ends = all.size() <= ROWS_MAX || whole ? WHOLE_ROWS_MAX / 2 : 3;
        List<Row> rows = IntStream.range(0, all.size())
                .filter(i -> i < ends
                        || i >= all.size() - ends
                        || proof.contains(all.get(i))
                        || proof.contains(all.get(i + 1)))
                .mapToObj(all::get)
                .map(each -> each.row(all.getFirst().at(), proof.contains(each), whole || proof.contains(each)))
                .toList();
        return new Transcript(log.violation().map(ScenarioLog.Violation::rule).orElse(""), all.size(), rows, printed);
    }

    static String cell(String text) {
        return HumanFormat.truncate(HumanFormat.oneLine(text).strip(), CELL_CHARACTERS_MAX);
    }
}
