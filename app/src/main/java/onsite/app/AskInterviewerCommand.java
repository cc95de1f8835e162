package onsite.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.roundformats.ClarifyingQuestions;
import onsite.app.platform.roundformats.InterviewScript;
import onsite.app.platform.roundformats.RoundFormat;
import onsite.app.platform.terminal.BadInputException;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Brief;
import onsite.interviewer.CandidateMessage;
import onsite.interviewer.Costs;
import onsite.interviewer.InterviewPolicy;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Narrator;
import onsite.interviewer.Reply;
import onsite.interviewer.Situation;
import onsite.interviewer.Topic;
import onsite.interviewer.Transcript;
import onsite.interviewer.TurnLoop;
import onsite.interviewer.WorkCheck;
import onsite.interviewer.WorkMessage;
import onsite.interviewer.WorkPolicy;
import onsite.localmodels.questions.QuestionMatcher;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "ask", description = "Shows what the interviewer says to clarifying questions.")
final class AskInterviewerCommand implements Runnable {
    private static final Duration LEFT = Duration.ofMinutes(45);

    private final CommandContext context;

    @Parameters(paramLabel = "FILE", description = "Each line has a problem, a tab, and a question.")
    private Path file = Path.of("");

    AskInterviewerCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        List<String> lines = read();
        LoadedContent content = context.loadContent();
        InterviewScript script = Feature.formats(context.features())
                .named("coding")
                .flatMap(RoundFormat::script)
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
            Optional<Slug> slug = Optional.of(name).filter(Slug::isSlug).map(Slug::new);
            Optional<InterviewPolicy> policy = slug.flatMap(it -> script.brief(ExerciseId.problem(it), 1, content))
                    .map(brief -> ask(questionMatcher, brief, typed));
            printed.add(name + "\t" + typed);
            printed.add(policy.map(AskInterviewerCommand::reply)
                    .orElseThrow(() -> new BadInputException(where + " names no problem: " + name + ".")));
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

    private static InterviewPolicy ask(QuestionMatcher questionMatcher, Brief brief, String typed) {
        var now = new Situation(
                brief,
                new Transcript(List.of(Line.of(Narrator.opening(brief)))),
                new Situation.Progress(false, false, Costs.NONE, false, true, false, false),
                LEFT,
                false,
                Situation.Draft.of(new WorkCheck.Untouched()));
        WorkMessage message = WorkMessage.of(CandidateMessage.of(typed).asQuestion(), now);
        return WorkPolicy.hearing(now, ClarifyingQuestions.answers(questionMatcher, brief), message, false);
    }

    private static String reply(InterviewPolicy policy) {
        Reply reply = new TurnLoop(policy, TurnLoop.Model.NONE).reply().reply();
        if (reply.move() == Move.ASK_ASSUMPTION) {
            return "  has no answer";
        }
        String words = HumanFormat.oneLine(Line.of(reply, " ").words());
        return reply.topic() instanceof Topic.Guess(String question)
                ? "  offers  " + HumanFormat.oneLine(question) + " → " + words
                : "  says    " + words;
    }
}
