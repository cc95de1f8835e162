package onsite.app.exercises.assisted;

import java.util.ArrayList;
import java.util.List;
import onsite.app.platform.answers.DebriefView;
import onsite.coach.session.ScoreRow;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.TestRun;
import onsite.codebase.assisted.round.PresentedProposal;
import onsite.codebase.assisted.round.ProposalDecision;
import onsite.codebase.diff.CodeDiff;
import onsite.codebase.diff.MultiFileDiff;
import onsite.exercise.text.HumanFormat;

/// Formats a round as plain text for the terminal.
final class AssistedRoundFormatter {
    private AssistedRoundFormatter() {}

    static String task(AssistedExercise exercise, int number) {
        AssistedExercise.Stage stage = exercise.stage(number);
        return "# Stage %s of %s: %s (about %s minutes)\n\n%s\n"
                .formatted(
                        number,
                        exercise.stages(),
                        stage.name(),
                        stage.minutes(),
                        stage.task().strip());
    }

    static List<String> tests(TestRun run) {
        var lines = new ArrayList<String>();
        for (TestRun.Result test : run.messages().isEmpty() ? run.results() : List.<TestRun.Result>of()) {
            lines.add(test.passed() ? "✓ " + test.name() : "✗ " + test.name() + ": " + test.message());
            test.printed().lines().forEach(line -> lines.add("    " + line));
        }
        run.trouble().ifPresent(lines::add);
        return lines;
    }

    /// The diff lines that the candidate can blame; [#offer] numbers them from 1.
    static List<CodeDiff.Row> rows(PresentedProposal offer) {
        return offer.changes(offer.made().files()).files().stream()
                .flatMap(file -> file.diff().rows().stream())
                .filter(row -> !row.kind().equals("gap"))
                .toList();
    }

    /// Nothing picks a prepared test by what was asked for, so the assistant admits that.
    static String says(PresentedProposal offer) {
        boolean isPreparedTest = offer.proposal().isTest() && !offer.isByModel();
        return offer.proposal().says()
                + (isPreparedTest ? " I only have prepared tests, so this may not be the one that you meant." : "");
    }

    static List<String> offer(PresentedProposal offer) {
        var lines = new ArrayList<>(List.of(offer.proposal().title(), "", says(offer)));
        int number = 1;
        for (MultiFileDiff.File file : offer.changes(offer.made().files()).files()) {
            lines.addAll(List.of("", file.name()));
            for (CodeDiff.Row row : file.diff().rows()) {
                lines.add(row.kind().equals("gap") ? "    …" : "%3d %s %s".formatted(number++, row.sign(), row.text()));
            }
        }
        lines.add("");
        lines.add((offer.fits(offer.made().files())
                        ? "Next: apply"
                        : "It doesn't fit your code. Next: copy it by hand and run apply --by-hand")
                + ", discard, or another. If it's wrong, add --line N to show where.");
        return lines;
    }

    static List<String> questions(AssistedExercise exercise) {
        var lines = new ArrayList<>(List.of("Your code is final. Read it, and say what it returns."));
        for (AssistedExercise.Question question : exercise.about().questions()) {
            lines.addAll(
                    List.of("", question.ask(), question.code().text().indent(4).stripTrailing()));
        }
        lines.addAll(List.of("", "Next: answer FIRST SECOND"));
        return lines;
    }

    static List<String> debrief(AssistedDebrief debrief) {
        DebriefView view = debrief.shared();
        var lines = new ArrayList<>(List.of(String.join(" ", view.headline())));
        for (ProposalDecision each : debrief.score().decisions()) {
            lines.add("");
            lines.add("%s %s: you %s".formatted(HumanFormat.clock(each.at()), each.title(), each.words()));
            lines.add("    " + each.why());
        }
        for (AssistedDebrief.Replayed change : debrief.changes()) {
            lines.addAll(List.of("", change.title(), "    " + change.effect()));
        }
        lines.addAll(List.of("", (view.result() + ". " + view.why()).strip()));
        for (ScoreRow row : view.rows()) {
            lines.add("  " + row.name() + ": " + row.value());
            lines.add(row.measured().indent(4).stripTrailing());
        }
        lines.add("");
        lines.add("For the reference solution, open this round under Practice, Reviews and AI.");
        debrief.repairedAfter()
                .map(time -> "After the debrief, you got every test to pass in " + HumanFormat.clock(time) + ".")
                .ifPresentOrElse(text -> lines.addAll(List.of("", text)), () -> {
                    if (!debrief.score().failures().isEmpty()) {
                        lines.addAll(
                                List.of(
                                        "",
                                        "Take five minutes to repair what's left. From now on, test runs the hidden tests, too."));
                    }
                });
        return lines;
    }
}
