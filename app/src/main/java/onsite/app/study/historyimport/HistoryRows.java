package onsite.app.study.historyimport;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.study.historyimport.HistoryReader.History;
import onsite.app.study.historyimport.HistoryReader.Match;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.app.study.importpreview.SideBySide;
import onsite.app.study.importpreview.SideBySide.Row;
import onsite.app.study.importpreview.SideBySide.Toggle;

/// Puts each line or file of a history beside the problem that Onsite took it for.
///
/// @param fresh the solves that the import adds
/// @param declined those that the user unchecked
/// @param isWaiting whether a question is open
record HistoryRows(ProblemIndex index, History history, Set<Solve> fresh, Set<Solve> declined, boolean isWaiting) {
    private static final String WAITING = "Waiting for your answer";

    SideBySide sideBySide() {
        Findings findings = history.findings();
        Map<String, List<Match>> matches = history.matches().stream()
                .collect(Collectors.groupingBy(
                        match -> match.mention().place(), LinkedHashMap::new, Collectors.toList()));
        Map<String, String> causes = new LinkedHashMap<>();
        findings.skips().forEach(skip -> causes.putIfAbsent(skip.place(), "Left out: " + skip.cause()));

        Map<String, List<String>> originals = new LinkedHashMap<>();
        findings.originals().forEach((line, cells) -> originals.put(Mention.place(line), cells));
        Set<String> lines = Set.copyOf(originals.keySet());
        Stream.concat(matches.keySet().stream(), causes.keySet().stream())
                .forEach(place -> originals.putIfAbsent(place, List.of(place)));

        Set<Solve> best = Set.copyOf(history.solves());
        List<Row> rows = new ArrayList<>();
        originals.forEach((place, cells) -> {
            List<Match> here = matches.getOrDefault(place, List.of());
            if (here.isEmpty()) {
                String key = lines.contains(place) ? place : "";
                rows.add(new Row(
                        cells,
                        key,
                        "",
                        causes.getOrDefault(place, isWaiting ? WAITING : "Left out"),
                        Optional.empty()));
            }
            for (Match match : here) {
                rows.add(match.solve()
                        .map(solve -> row(cells, match.key(), solve, best.contains(solve)))
                        .orElseGet(() -> new Row(
                                cells, match.key(), "", causes.getOrDefault(place, WAITING), Optional.empty())));
            }
        });
        return SideBySide.of(findings.columns(), rows, index.labels());
    }

    private Row row(List<String> cells, String key, Solve solve, boolean isBest) {
        SolvedProblem problem = solve.problem();
        String label = problem.isOurs() ? problem.number() + ". " + problem.knownAs() : problem.name();
        if (!fresh.contains(solve) && !declined.contains(solve)) {
            String note = isBest ? "Onsite already knows about it" : "Another row has the same problem";
            return new Row(cells, key, label, note, Optional.empty());
        }
        String note = solve.day().map(day -> "Solved on " + day).orElse("Solved")
                + (problem.isOurs() ? "" : " (not one of Onsite's problems)");
        var toggle = new Toggle(problem.name(), "Solved: " + label, fresh.contains(solve), "", ImportAnswers.SKIP.id());
        return new Row(cells, key, label, toggle.isOn() ? note : "Left out", Optional.of(toggle));
    }
}
