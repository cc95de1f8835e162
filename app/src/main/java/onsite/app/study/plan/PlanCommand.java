package onsite.app.study.plan;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.catalog.text.ErrorText;
import onsite.coach.plan.Plan;
import onsite.coach.plan.PlanOutcome;
import onsite.exercise.Language;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.LoopPhase;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "plan",
        description = {
            "Plans every day until your interview.",
            "Options that you leave out come from the target on the Plan page."
        },
        sortOptions = false)
public final class PlanCommand implements Callable<Integer> {
    private final CommandContext context;

    @Option(names = "--company", paramLabel = "C", description = "such as google or stripe")
    private String company = "";

    @Option(names = "--kind", paramLabel = "K", description = "kind of company: large or startup")
    private String kind = "";

    @Option(names = "--stage", paramLabel = "S", description = "assessment, screen or onsite")
    private String stage = "";

    @Option(names = "--level", paramLabel = "L", description = Level.IDS)
    private String level = "";

    @Option(names = "--date", paramLabel = "D", description = "date of the interview, such as 2026-05-25")
    private String date = "";

    @Option(names = "--weeks", paramLabel = "N", description = "weeks until the interview")
    private String weeks = "";

    @Option(
            names = "--hours",
            paramLabel = "H",
            description =
                    "hours per day, such as 1.5; or for weekdays and weekends, such as 1,3; or seven values from Monday on")
    private String hours = "";

    @Option(names = "--days-off", paramLabel = "D,D,…", description = "weekdays and dates, such as sat,sun")
    private String daysOff = "";

    @Option(names = "--languages", paramLabel = "L,L,…", description = Language.IDS)
    private String languages = "";

    @Option(names = "--known", paramLabel = "T,T,…", description = "roadmap topics that you already know")
    private String known = "";

    @Option(names = "--list", paramLabel = "L", description = "problems to do first, such as neetcode-150")
    private String list = "";

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    @Option(
            names = "--ics",
            paramLabel = "FILE",
            description = "write an iCalendar file instead; - for standard output")
    private String calendar = "";

    public PlanCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (Store store = context.openStore()) {
            TodaysList todaysList = TodaysList.load(context, store);
            StudyPlanService planning = todaysList.planning();
            Optional<StoredInterviewTarget> before = planning.target();
            var words =
                    new InterviewTargetInput(company, kind, level, date, weeks, hours, daysOff, languages, known, list);
            StoredInterviewTarget read = atStage(planning.read(words, before), before);
            // Options that name an interview ask for a plan for that one alone.
            boolean namesOne = !(company + kind + stage + date + weeks).isBlank();
            StoredInterviewTarget target =
                    namesOne || before.isEmpty() ? read : read.replacing(before.get(), planning.today());
            boolean isPreview = namesOne || !(level + hours + daysOff + languages + known + list).isBlank();
            PlanOutcome outcome = isPreview ? planning.plan(target) : todaysList.plan(before.orElse(target));
            switch (outcome) {
                case PlanOutcome.Refused(String sentence) -> throw new BadInputException(sentence);
                case Plan plan -> show(plan, target, store.journal(), planning);
            }
        } catch (InterviewTargetInput.InvalidTargetException e) {
            throw new BadInputException(String.valueOf(e.getMessage()), e);
        }
        return ExitCode.DONE;
    }

    /// Without `--stage`, the saved interview keeps its own.
    private StoredInterviewTarget atStage(StoredInterviewTarget read, Optional<StoredInterviewTarget> before) {
        Optional<LoopPhase> phase = LoopPhase.of(stage.strip().toLowerCase(Locale.ROOT));
        if (!stage.isBlank() && phase.isEmpty()) {
            throw new BadInputException(
                    ErrorText.quoted(stage.strip()) + " isn't a stage. Use assessment, screen or onsite.");
        }
        Optional<LoopPhase> saved = before.filter(old -> old.company().equals(read.company()))
                .flatMap(old -> old.interview().phase());
        if (phase.isEmpty() && (saved.isEmpty() || (company + kind + date + weeks).isBlank())) {
            return read;
        }
        var details = new StoredInterviewTarget.Details(Optional.empty(), phase.or(() -> saved), true);
        return read.with(read.interview().with(details), Stream.of(), read.startedOn(), read.at());
    }

    private void show(Plan plan, StoredInterviewTarget target, Journal journal, StudyPlanService planning) {
        Optional<ProblemListProgress> progress = planning.progress(target);
        var terminal = context.terminal();
        if (calendar.equals("-")) {
            terminal.out().print(PlanCalendar.of(plan, target, journal, planning));
        } else if (!calendar.isEmpty()) {
            write(plan, PlanCalendar.of(plan, target, journal, planning));
        } else if (json) {
            terminal.out().println(PlanJson.of(plan, progress));
        } else {
            UpcomingDates.of(journal, planning).lines().forEach(terminal.out()::println);
            PlanPrinter.print(
                    plan,
                    target.all().toList().getLast().hasDate(),
                    progress,
                    planning.reasons(Optional.of(target), journal).principles(),
                    terminal);
        }
    }

    private void write(Plan plan, String text) {
        try {
            Path file = Path.of(calendar);
            Files.writeString(file, text);
            context.out().println("Wrote " + file + " with " + plan.days().size() + " study days.");
        } catch (IOException | InvalidPathException e) {
            throw new BadInputException(calendar + " can't be written. Name a file in an existing folder.", e);
        }
    }
}
