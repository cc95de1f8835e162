package onsite.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.roundkinds.ClarifyingQuestions;
import onsite.app.platform.roundkinds.InterviewScript;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.text.BadInputException;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Slug;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Brief;
import onsite.localmodels.questions.KeywordMatcher.Match;
import onsite.localmodels.questions.QuestionMatcher;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.DesignInterviewCatalog;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "ask", description = "Shows which prepared answer each clarifying question matches.")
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
        InterviewScript script = Feature.roundKinds(context.features())
                .named("coding")
                .flatMap(RoundKind::script)
                .orElseThrow();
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
            Optional<Map<Integer, Question>> prepared = name.startsWith(DESIGN)
                    ? slug.map(it -> designs.interviews().get(it)).map(AskInterviewerCommand::facts)
                    : slug.flatMap(it -> script.brief(ExerciseId.problem(it), 1, content))
                            .map(Brief::facts);
            printed.add(name + "\t" + typed);
            printed.add(prepared.map(facts -> answer(ClarifyingQuestions.meant(questionMatcher, typed, facts), facts))
                    .orElseThrow(() -> new BadInputException(where + " names no problem or design: " + name + ".")));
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

    private static Map<Integer, Question> facts(DesignInterview design) {
        return Brief.numbered(design.facts().stream()
                .filter(each -> !each.asks().isEmpty())
                .map(each -> new Question(
                        each.asks().getFirst(),
                        each.answer(),
                        each.asks().subList(1, each.asks().size())))
                .toList());
    }

    private static String answer(Match match, Map<Integer, Question> facts) {
        List<Question> found = match.questions().stream().map(facts::get).toList();
        if (found.isEmpty()) {
            return "  has no answer";
        }
        if (match.sure()) {
            return "  says    "
                    + HumanFormat.oneLine(found.stream().map(Question::answer).collect(Collectors.joining(" ")));
        }
        Question likeliest = found.getFirst();
        return "  offers  " + HumanFormat.oneLine(likeliest.question() + " → " + likeliest.answer());
    }
}
