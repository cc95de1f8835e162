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
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import onsite.app.command.Surroundings;
import onsite.app.mock.Clarifications;
import onsite.app.systemdesign.Understood;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import onsite.catalog.snapshot.Content;
import onsite.design.Act;
import onsite.design.DesignInterview;
import onsite.design.DesignInterviews;
import onsite.design.Interviewing;
import onsite.exercise.Interview.Question;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.listening.questions.TypedQuestion;
import onsite.listening.questions.TypedQuestion.Meant;
import onsite.listening.questions.Understanding;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "ask", description = "Shows what the interviewer says to clarifying questions.")
final class AskCommand implements Callable<Integer> {
    private static final String DESIGN = "design:";

    private final Surroundings surroundings;

    @Parameters(paramLabel = "FILE", description = "Each line has a problem or design:SLUG, a tab, and a question.")
    private Path file = Path.of("");

    AskCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() {
        List<String> lines = read();
        Content content = surroundings.everything();
        DesignInterviews designs = DesignInterviews.read(content.root());
        var understanding = new Understanding(surroundings.models());
        List<String> printed = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isBlank()) {
                continue;
            }
            String where = "Line " + (i + 1) + " of " + file;
            String[] line = lines.get(i).split("\t", -1);
            if (line.length < 2 || line[1].isBlank()) {
                throw new BadInput(where + " needs an exercise, a tab, and a question.");
            }
            String name = line[0].strip();
            String typed = line[1].strip();
            Optional<Slug> slug =
                    Optional.of(name.replace(DESIGN, "")).filter(Slug::isSlug).map(Slug::new);
            Optional<List<String>> reply = name.startsWith(DESIGN)
                    ? slug.map(it -> designs.interviews().get(it)).map(design -> ask(understanding, design, typed))
                    : slug.flatMap(content.catalog()::problem).map(problem -> ask(understanding, problem, typed));
            printed.add(name + "\t" + typed);
            printed.addAll(reply.orElseThrow(() -> new BadInput(where + " names no problem or design: " + name + ".")));
        }
        if (!understanding.knowsMeaning()) {
            surroundings.terminal().err().println("Matching by keywords only. For semantic matching, run ./onsite models fetch.");
        }
        printed.forEach(surroundings.terminal().out()::println);
        return Exit.DONE;
    }

    private List<String> read() {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new BadInput("Onsite can't read " + file + " as text.", e);
        }
    }

    private static List<String> ask(Understanding understanding, Problem problem, String typed) {
        Map<Integer, Question> questions = Clarifications.of(problem);
        Meant meant = Clarifications.meant(understanding, typed, questions);
        List<Question> found = meant.questions().stream()
                .map(number -> Objects.requireNonNull(questions.get(number)))
                .toList();
        return meant.sure()
                ? says(TypedQuestion.answer(typed, meant.questions().getFirst(), found.getFirst()))
                : offers(found.stream().map(each -> each.question() + " → " + each.answer()));
    }

    private static List<String> ask(Understanding understanding, DesignInterview design, String typed) {
        Interviewing.Line reply = reply(understanding, design, typed);
        Map<String, String> fields = Understood.fields(understanding, typed, after(design, List.of()));
        boolean answered = Stream.of("facts", "reply")
                .anyMatch(it -> !fields.getOrDefault(it, "").isEmpty());
        return answered
                ? says(reply.text())
                : offers(reply.choices().stream()
                        .map(each -> each + " → "
                                + reply(understanding, design, each).text()));
    }

    private static Interviewing.Line reply(Understanding understanding, DesignInterview design, String typed) {
        Map<String, String> fields = Understood.fields(understanding, typed, after(design, List.of()));
        return after(design, List.of(new Act(Act.Kind.SAY, fields, Instant.EPOCH)))
                .lines()
                .getLast();
    }

    /// Replays these actions in a senior-level interview that runs no simulations.
    static Interviewing after(DesignInterview design, List<Act> acts) {
        var begin = new Act(Act.Kind.BEGIN, Map.of("level", "senior"), Instant.EPOCH);
        return new Interviewing(
                design, Stream.concat(Stream.of(begin), acts.stream()).toList(), outcome -> {
                    throw new IllegalStateException("Nothing ran, but there is " + outcome);
                });
    }

    private static List<String> says(String answer) {
        return List.of("  says    " + answer.strip().replaceAll("\\s+", " "));
    }

    private static List<String> offers(Stream<String> choices) {
        List<String> lines = choices.map(each -> "  offers  " + each.strip().replaceAll("\\s+", " "))
                .toList();
        return lines.isEmpty() ? List.of("  has no answer") : lines;
    }
}
