package onsite.app.study.historyimport;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.app.platform.text.Csv.Row;
import onsite.app.study.importpreview.ImportAnswers;

/// Reads a table that has a column of problems for each state, such as `To do`, `Doing` and `Done`.
///
/// @param rows the header first
record BoardReader(EntryParser parser, List<Row> rows) {
    private static final int COLUMNS_MAX = 10;
    private static final int SAMPLE_ROWS = 30;

    boolean fits() {
        if (rows.size() < 2) {
            return false;
        }
        List<String> header = rows.getFirst().cells();
        if (header.size() > COLUMNS_MAX || !header.stream().allMatch(this::mayBeState)) {
            return false;
        }
        List<List<String>> columns = IntStream.range(0, header.size())
                .mapToObj(this::sample)
                .filter(cells -> !cells.isEmpty())
                .toList();
        return columns.size() > 1
                && columns.stream()
                        .allMatch(cells ->
                                2 * cells.stream().filter(parser::namesProblem).count() >= cells.size());
    }

    private boolean mayBeState(String cell) {
        return !cell.isEmpty()
                && !parser.namesProblem(cell)
                && !HistoryColumn.TITLE.isNamed(cell)
                && !HistoryColumn.LINK.isNamed(cell);
    }

    private List<String> sample(int column) {
        return rows.stream()
                .skip(1)
                .limit(SAMPLE_ROWS)
                .flatMap(row -> row.cells().stream().skip(column).limit(1))
                .filter(cell -> !cell.isEmpty())
                .toList();
    }

    void read(ImportAnswers answers, Findings findings) {
        List<String> states = rows.getFirst().cells();
        for (Row row : rows.subList(1, rows.size())) {
            for (int i = 0; i < row.cells().size(); i++) {
                String cell = row.cells().get(i);
                if (cell.isEmpty()) {
                    continue;
                }
                Optional<Boolean> isWanted = findings.wantsUnsolved()
                        ? Optional.of(true)
                        : new StatusQuestions(answers).meansSolved(i < states.size() ? states.get(i) : "no header");
                if (isWanted.orElse(false)) {
                    mention(row.line(), cell).ifPresent(findings::add);
                } else if (isWanted.isPresent()) {
                    findings.skipLine(row.line(), cell, Findings.UNSOLVED);
                }
            }
        }
    }

    private Optional<Mention> mention(int line, String cell) {
        return Mention.links(line, cell, "").stream()
                .findFirst()
                .or(() -> parser.parse(cell).map(named -> named.at(line, Mention.Origin.TABLE, "", cell)));
    }
}
