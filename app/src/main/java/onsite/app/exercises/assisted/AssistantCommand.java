package onsite.app.exercises.assisted;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.lifecycle.SessionStore;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.LanguageModelSettings;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.RefusalException;
import onsite.catalog.Diagnostics;
import onsite.codebase.assisted.AssistedCatalog;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.TestRun;
import onsite.codebase.assisted.round.AssistedEvent;
import onsite.codebase.assisted.round.AssistedRound;
import onsite.codebase.assisted.round.AssistedRound.Phase;
import onsite.codebase.assisted.round.AssistedStep;
import onsite.codebase.assisted.round.PresentedProposal;
import onsite.codebase.diff.CodeDiff;
import onsite.exercise.text.HumanFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "assistant",
        description = {
            "Works on an assisted round in a folder from 'start assisted:SLUG'.",
            "The first call starts the clock. Without a move, it shows where you are.",
            "",
            AssistantCommand.MOVES
        })
public final class AssistantCommand implements Callable<Integer> {
    static final String MOVES = """
              test          runs the visible tests, and your own
              ask WORDS     such as: fix the test, write a test, explain METHOD
              apply         applies the open proposal; undo takes it back
              discard       discards it; another also shows another way
              next          goes on to the next stage; end skips to the questions
              answer A B    answers the questions, and shows the debrief\
            """;

    private final CommandContext context;

    @Parameters(paramLabel = "MOVE", arity = "0..*", description = "and its words")
    private List<String> words = new ArrayList<>();

    @Option(names = "--dir", paramLabel = "D", description = "the folder; by default, this one")
    private Path directory = Path.of(".");

    @Option(names = "--line", paramLabel = "N", description = "the line that shows why it's wrong")
    private @Nullable Integer line;

    @Option(names = "--by-hand", description = "for apply: you've copied the proposal yourself")
    private boolean byHand;

    @Option(names = "--model", description = "for ask: asks your own language model")
    private boolean model;

    @Option(
            names = "--send-to",
            paramLabel = "HOST",
            description = "allows --model to send your code to this computer in this round")
    private String allowed = "";

    public AssistantCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var folder = new AssistedWorkingDirectory(directory);
        AssistedExercise exercise = folder.slug()
                .flatMap(slug -> AssistedCatalog.read(context.content(), slug, new Diagnostics()))
                .orElseThrow(() -> new BadInputException(
                        "There's no assisted round in %s. Name its folder with --dir, or create one: ./onsite start assisted:payouts"
                                .formatted(directory.toAbsolutePath().normalize())));
        var random = new SecureRandom();
        SubmissionId id = folder.round().orElseGet(() -> SubmissionId.next(context.now(), random));
        try (Store store = context.openStore();
                SharedProgramRunner shared =
                        context.runnerForOneSubmission(exercise.about().language())) {
            var sessions = new SessionStore<>(
                    AssistedActions.format(exercise), store.journal(PersonId.LOCAL), context.clock(), Optional.empty());
            var actions = new AssistedActions(sessions, id, exercise, shared::runner);
            if (sessions.find(id).isEmpty()) {
                String path = directory.toAbsolutePath().normalize().toString();
                folder.note(
                        id,
                        sessions.begin(id, AssistedActions.begin(exercise, random.nextLong(), "", path))
                                .state());
            }
            Phase phase = actions.round().phase();
            if (phase == Phase.OVER) {
                actions.reopen();
            }
            if (phase == Phase.CODING || phase == Phase.OVER) {
                actions.save(folder.files(exercise));
            }
            AssistedRound before = actions.round();
            try {
                return move(actions, folder);
            } finally {
                folder.follow(id, before, actions.round());
            }
        } catch (RefusalException refusal) {
            throw new BadInputException(String.valueOf(refusal.getMessage()), refusal);
        }
    }

    private int move(AssistedActions actions, AssistedWorkingDirectory folder) throws InterruptedException {
        List<String> rest = words.stream().skip(1).toList();
        switch (words.isEmpty() ? "" : words.getFirst()) {
            case "" -> status(actions);
            case "test" -> {
                return test(actions, folder);
            }
            case "ask" -> ask(actions, String.join(" ", rest));
            case "apply" -> {
                if (byHand) {
                    actions.copied();
                } else {
                    actions.apply();
                }
                print(List.of("Applied."));
            }
            case "discard" -> {
                actions.discard(blamed(actions));
                print(List.of("Discarded."));
            }
            case "another" -> {
                actions.anotherWay(blamed(actions));
                reply(actions.round());
            }
            case "undo" -> {
                actions.undo();
                print(List.of("Undone."));
            }
            case "next" -> {
                actions.advance();
                status(actions);
            }
            case "end" -> {
                actions.stop();
                status(actions);
            }
            case "answer" -> answer(actions, rest);
            default ->
                throw new BadInputException("There's no action called '%s'. To ask the assistant, start with: ask"
                        .formatted(words.getFirst()));
        }
        return ExitCode.DONE;
    }

    private void status(AssistedActions actions) throws InterruptedException {
        if (actions.round().phase() == Phase.WAITING) {
            context.err().println("Replaying your changes against the hidden tests…");
            actions.conclude();
            actions.reopen();
        }
        AssistedRound round = actions.round();
        switch (round.phase()) {
            case CODING -> {
                String time = HumanFormat.clock(round.timeOf(context.now()));
                print(List.of(
                        AssistedRoundFormatter.task(round.exercise(), round.stage()),
                        "Time: %s of %s minutes. After ./onsite assistant, you can write:"
                                .formatted(time, round.exercise().about().minutes()),
                        MOVES));
                round.open().map(AssistedRoundFormatter::offer).ifPresent(this::print);
            }
            case QUESTIONS -> print(AssistedRoundFormatter.questions(round.exercise()));
            case WAITING, OVER -> print(AssistedRoundFormatter.debrief(AssistedDebrief.of(round, actions.score())));
        }
    }

    private int test(AssistedActions actions, AssistedWorkingDirectory folder) throws InterruptedException {
        AssistedRound round = actions.round();
        for (String file : folder.tampered(round)) {
            context.err()
                    .println("note: Onsite runs its own copy of %s. Put your tests into %s."
                            .formatted(file, round.exercise().dialect().ownTests()));
        }
        TestRun run = actions.test();
        print(AssistedRoundFormatter.tests(run));
        return run.allPassed() ? ExitCode.DONE : ExitCode.NOT_ACCEPTED;
    }

    private void ask(AssistedActions actions, String text) {
        if (model) {
            actions.ask(text, ownModel(actions));
        } else {
            actions.ask(text, it -> it.to(text, context.models().embedder()));
        }
        reply(actions.round());
    }

    private LanguageModelClient ownModel(AssistedActions actions) {
        LanguageModelClient own = new LanguageModelSettings(context.home().directory())
                .get()
                .orElseThrow(() -> new BadInputException("You have no language model yet. Add one under Setup."));
        String host = own.server().host();
        if (!LlmAssistantPrompt.isAllowed(actions.round(), own.server())) {
            if (!allowed.equals(host)) {
                throw new BadInputException(
                        "This would send your code, the task and the test results to %s, which is another computer. To allow that, add --send-to %s."
                                .formatted(own.server().recipient(), host));
            }
            actions.allow(own);
        }
        return own;
    }

    private void reply(AssistedRound round) {
        AssistedStep last = round.steps().getLast();
        Optional<PresentedProposal> offer = last.is(AssistedEvent.Proposed.class) ? round.open() : Optional.empty();
        print(offer.map(AssistedRoundFormatter::offer).orElseGet(() -> List.of(last.text())));
        print(new ScriptedAssistant(round)
                .choices().stream().map(request -> "  " + request).toList());
    }

    private String blamed(AssistedActions actions) {
        List<CodeDiff.Row> rows = AssistedRoundFormatter.rows(actions.open());
        if (line != null && (line < 1 || line > rows.size())) {
            throw new BadInputException("The proposal's lines go from 1 to " + rows.size() + ".");
        }
        return line == null ? "" : rows.get(line - 1).text();
    }

    private void answer(AssistedActions actions, List<String> answers) throws InterruptedException {
        int questions = actions.exercise().about().questions().size();
        if (actions.round().phase() == Phase.QUESTIONS && answers.size() != questions) {
            throw new BadInputException("Give %s answers. Put quotes around one that has spaces.".formatted(questions));
        }
        actions.answer(answers);
        status(actions);
    }

    private void print(List<String> texts) {
        String.join("\n", texts)
                .lines()
                .map(each -> DisplaySanitizer.of(each.replace("\t", "    ")))
                .forEach(context.out()::println);
    }
}
