package onsite.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.exercises.systemdesign.DesignMessageMatcher;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.roundformats.ClarifyingQuestions;
import onsite.app.platform.terminal.BadInputException;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.session.TimedEvent;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;
import onsite.exercise.text.HumanFormat;
import onsite.localmodels.questions.KeywordMatcher;
import onsite.localmodels.questions.KeywordMatcher.Match;
import onsite.localmodels.questions.QuestionMatcher;
import onsite.systemdesign.DesignEvent;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.DesignInterviewCatalog;
import onsite.systemdesign.DesignSession;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "ask", description = "Shows what the interviewer says to clarifying questions.")
final class AskInterviewerCommand implements Runnable {
    private static final String DESIGN = "design:";

    private final CommandContext context;

    @Parameters(paramLabel = "FILE", description = "Each line has a problem or design:SLUG, a tab, and a question.")
    private Path file = Path.of("");

    AskInterviewerCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        List<String> lines = read();
        LoadedContent content = context.loadContent();
        DesignInterviewCatalog designs = DesignInterviewCatalog.read(content.root());
        var questionMatcher = new QuestionMatcher(context.models());
        List<String> printed = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isBlank()) {
                continue;
            }
            String where = "Line " + (i + 1) + " of " + file;
            String[] line = lines.get(i).split("\t", -1);
            if (line.length < 2 || line[1].isBlank()) {
                throw new BadInputException(where + " needs an exercise, a tab, and a question.");
            }
            String name = line[0].strip();
            String typed = line[1].strip();
            Optional<Slug> slug =
                    Optional.of(name.replace(DESIGN, "")).filter(Slug::isSlug).map(Slug::new);
            Optional<List<String>> reply = name.startsWith(DESIGN)
                    ? slug.map(it -> designs.interviews().get(it)).map(design -> ask(questionMatcher, design, typed))
                    : slug.flatMap(content.catalog()::problem).map(problem -> ask(questionMatcher, problem, typed));
            printed.add(name + "\t" + typed);
            printed.addAll(reply.orElseThrow(
                    () -> new BadInputException(where + " names no problem or design: " + name + ".")));
        }
        if (!questionMatcher.hasEmbeddings()) {
            context.err().println("Matching by keywords only. For semantic matching, run ./onsite models fetch.");
        }
        printed.forEach(context.out()::println);
    }

    private List<String> read() {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new BadInputException("Onsite can't read " + file + " as text.", e);
        }
    }

    private static List<String> ask(QuestionMatcher questionMatcher, Problem problem, String typed) {
        Map<Integer, Question> questions = ClarifyingQuestions.of(problem);
        Match meant = ClarifyingQuestions.meant(questionMatcher, typed, questions);
        List<Question> found = meant.questions().stream()
                .map(number -> Objects.requireNonNull(questions.get(number)))
                .toList();
        return meant.sure()
                ? says(KeywordMatcher.answer(typed, meant.questions().getFirst(), found.getFirst()))
                : offers(found.stream().map(each -> each.question() + " → " + each.answer()));
    }

    private static List<String> ask(QuestionMatcher questionMatcher, DesignInterview design, String typed) {
        DesignSession.Line reply = reply(questionMatcher, design, typed);
        DesignEvent.Say message = DesignMessageMatcher.match(questionMatcher, typed, after(design, List.of()));
        return !message.facts().isEmpty() || !message.reply().isEmpty()
                ? says(reply.text())
                : offers(reply.choices().stream()
                        .map(each -> each + " → "
                                + reply(questionMatcher, design, each).text()));
    }

    private static DesignSession.Line reply(QuestionMatcher questionMatcher, DesignInterview design, String typed) {
        DesignEvent.Say message = DesignMessageMatcher.match(questionMatcher, typed, after(design, List.of()));
        return after(design, List.of(message)).lines().getLast();
    }

    /// Replays these events in a senior-level interview.
    static DesignSession after(DesignInterview design, List<DesignEvent> events) {
        Stream<DesignEvent> all =
                Stream.concat(Stream.of(DesignEvent.Begin.plain(Level.SENIOR, "", "")), events.stream());
        return new DesignSession(
                design, all.map(event -> new TimedEvent<>(event, Instant.EPOCH)).toList());
    }

    private static List<String> says(String answer) {
        return List.of("  says    " + HumanFormat.oneLine(answer));
    }

    private static List<String> offers(Stream<String> choices) {
        List<String> lines =
                choices.map(each -> "  offers  " + HumanFormat.oneLine(each)).toList();
        return lines.isEmpty() ? List.of("  has no answer") : lines;
    }
}
