package onsite.app.study.progress;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import onsite.app.platform.cards.CustomCardDeck;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.practice.DailyPracticeTotals;
import onsite.app.platform.practice.DueCardQueue;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.practice.PracticeSummary;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.Json;
import onsite.app.platform.text.TextLayout;
import onsite.catalog.Decks;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.memory.StudyDay;
import onsite.exercise.Category;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "stats", description = "Shows your progress.")
public final class StatsCommand implements Callable<Integer> {
    private static final int DAYS = PracticeSummary.DAYS;
    private static final int WIDTH = 28;

    private final CommandContext context;

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    public StatsCommand(CommandContext context) {
        this.context = context;
    }

    /// @param activeDays of the last 28
    /// @param recalled share of the reviews of the last 28 days, from 0 to 1; 0 if there were none
    private record Stats(
            int solved,
            int tried,
            int cards,
            int cardsThere,
            int due,
            int activeDays,
            int reviews,
            double recalled,
            int minutes,
            Map<String, Counts> categories) {}

    private record Counts(int solved, int there) {}

    @Override
    public Integer call() {
        LoadedContent all = context.loadContent();
        ProblemCatalog catalog = all.catalog();
        Decks decks = context.requireCards(all.decks());
        Stats stats;
        DueCardQueue queue;
        PracticeSummary summary;
        try (Store store = context.openStore()) {
            PracticeHistory history = context.practice(all, store.journal());
            PracticeSnapshot remembered = history.now();
            Decks active = CustomCardDeck.with(decks, store.journal());
            queue = DueCardQueue.of(remembered, active, history, context.now());
            summary = PracticeSummary.of(remembered, catalog, StudyDay.of(context.now(), history.zone()));
            stats = of(catalog, active, remembered, queue, summary);
        }
        var out = context.out();
        if (json) {
            out.println(Json.MAPPER.valueToTree(stats).toString());
            return ExitCode.DONE;
        }
        row("problems solved", stats.solved() + " of " + catalog.problems().size());
        row("tried, not solved", String.valueOf(stats.tried()));
        row("cards seen", stats.cards() + " of " + stats.cardsThere());
        row("cards", queue.tally());
        row("days practiced", stats.activeDays() + " of the last " + DAYS);
        row("cards remembered", stats.reviews() == 0 ? "no reviews yet" : summary.remembered());
        row("time spent", "about " + stats.minutes() + " min in the last " + DAYS + " days");
        out.println();
        for (Category category : Category.values()) {
            Counts counts = stats.categories().get(category.id());
            if (counts != null) {
                row(category.label(), counts.solved() + " of " + counts.there());
            }
        }
        return ExitCode.DONE;
    }

    private void row(String name, String value) {
        context.out().println(TextLayout.padded(name, WIDTH) + value);
    }

    private static Stats of(
            ProblemCatalog catalog,
            Decks decks,
            PracticeSnapshot remembered,
            DueCardQueue queue,
            PracticeSummary summary) {
        DailyPracticeTotals all = summary.recent();
        Map<String, Counts> categories = new LinkedHashMap<>();
        for (Category category : Category.values()) {
            List<Problem> there = catalog.problems().values().stream()
                    .filter(problem -> problem.category() == category)
                    .toList();
            if (!there.isEmpty()) {
                long solved = there.stream()
                        .map(problem -> ExerciseId.problem(problem.slug()))
                        .filter(remembered::isDone)
                        .count();
                categories.put(category.id(), new Counts((int) solved, there.size()));
            }
        }
        return new Stats(
                summary.solved(),
                remembered.unsolved().size(),
                remembered.all(ExerciseId.CARD).size(),
                decks.cards().size(),
                queue.due().size(),
                summary.activeDays(),
                all.reviews(),
                all.reviews() == 0 ? 0 : (double) all.recalled() / all.reviews(),
                all.minutesInAll(),
                categories);
    }
}
