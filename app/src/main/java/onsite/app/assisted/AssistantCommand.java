package onsite.app.assisted;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import onsite.app.assisted.Round.Phase;
import onsite.app.command.Surroundings;
import onsite.app.models.LanguageModel;
import onsite.app.models.OwnModel;
import onsite.app.store.Person;
import onsite.app.store.Store;
import onsite.app.store.SubmissionId;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import onsite.app.text.Legible;
import onsite.app.text.Words;
import onsite.app.web.CodeDiff;
import onsite.app.web.Refusal;
import onsite.catalog.Diagnostics;
import onsite.codebase.assisted.Assisted;
import onsite.codebase.assisted.AssistedFiles;
import onsite.codebase.assisted.TestRun;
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

    private final Surroundings surroundings;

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

    public AssistantCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() throws InterruptedException {
        var folder = new RoundFolder(directory);
        Assisted exercise = folder.slug()
                .flatMap(slug -> AssistedFiles.read(surroundings.content(), slug, new Diagnostics()))
                .orElseThrow(() -> new BadInput(
                        "There's no assisted round in %s. Name its folder with --dir, or create one: ./onsite start assisted:payouts"
                                .formatted(directory.toAbsolutePath().normalize())));
        var random = new SecureRandom();
        SubmissionId id = folder.round()
                .orElseGet(() -> SubmissionId.next(surroundings.clock().instant(), random));
        try (Store store = Store.open(surroundings.home().database());
                SharedWorkshop shared =
                        surroundings.workshopForOneIn(exercise.about().language())) {
            var moves = new Moves(exercise, id, store.journal(Person.LOCAL), surroundings.clock(), shared::workshop);
            if (moves.find().isEmpty()) {
                moves.begin("", directory.toAbsolutePath().normalize().toString(), random);
                folder.note(moves.round());
            }
            Phase phase = moves.round().phase();
            if (phase == Phase.OVER) {
                moves.reopen();
            }
            if (phase == Phase.CODING || phase == Phase.OVER) {
                moves.save(folder.files(exercise));
            }
            Round before = moves.round();
            try {
                return move(moves, folder);
            } finally {
                folder.follow(before, moves.round());
            }
        } catch (Refusal refusal) {
            throw new BadInput(String.valueOf(refusal.getMessage()), refusal);
        }
    }

    private int move(Moves moves, RoundFolder folder) throws InterruptedException {
        List<String> rest = words.stream().skip(1).toList();
        switch (words.isEmpty() ? "" : words.getFirst()) {
            case "" -> status(moves);
            case "test" -> {
                return test(moves, folder);
            }
            case "ask" -> ask(moves, String.join(" ", rest));
            case "apply" -> {
                if (byHand) {
                    moves.copied();
                } else {
                    moves.apply();
                }
                print(List.of("Applied."));
            }
            case "discard" -> {
                moves.discard(blamed(moves));
                print(List.of("Discarded."));
            }
            case "another" -> {
                moves.anotherWay(blamed(moves));
                reply(moves.round());
            }
            case "undo" -> {
                moves.undo();
                print(List.of("Undone."));
            }
            case "next" -> {
                moves.advance();
                status(moves);
            }
            case "end" -> {
                moves.stop();
                status(moves);
            }
            case "answer" -> answer(moves, rest);
            default ->
                throw new BadInput("There's no action called '%s'. To ask the assistant, start with: ask"
                        .formatted(words.getFirst()));
        }
        return Exit.DONE;
    }

    private void status(Moves moves) throws InterruptedException {
        if (moves.round().phase() == Phase.WAITING) {
            surroundings.terminal().err().println("Replaying your changes against the hidden tests…");
            moves.conclude(_ -> {});
            moves.reopen();
        }
        Round round = moves.round();
        switch (round.phase()) {
            case CODING -> {
                String time = Words.clock(round.timeOf(surroundings.clock().instant()));
                print(List.of(
                        RoundText.task(round.exercise(), round.stage()),
                        "Time: %s of %s minutes. After ./onsite assistant, you can write:"
                                .formatted(time, round.exercise().about().minutes()),
                        MOVES));
                round.open().map(RoundText::offer).ifPresent(this::print);
            }
            case QUESTIONS -> print(RoundText.questions(round.exercise()));
            case WAITING, OVER -> print(RoundText.debrief(Debrief.of(round)));
        }
    }

    private int test(Moves moves, RoundFolder folder) throws InterruptedException {
        Round round = moves.round();
        for (String file : folder.tampered(round)) {
            surroundings
                    .terminal()
                    .err()
                    .println("note: Onsite runs its own copy of %s. Put your tests into %s."
                            .formatted(file, round.exercise().dialect().ownTests()));
        }
        TestRun run = moves.test();
        print(RoundText.tests(run));
        return run.allPassed() ? Exit.DONE : Exit.NOT_ACCEPTED;
    }

    private void ask(Moves moves, String text) {
        if (model) {
            moves.ask(text, ownModel(moves));
        } else {
            moves.ask(text, it -> it.to(text, surroundings.models().embedder()));
        }
        reply(moves.round());
    }

    private LanguageModel ownModel(Moves moves) {
        LanguageModel own = new OwnModel(surroundings.home().directory())
                .get()
                .orElseThrow(() -> new BadInput("You have no language model yet. Add one under Setup."));
        String host = own.server().host();
        if (!ModelAssistant.isAllowed(moves.round(), own.server())) {
            if (!allowed.equals(host)) {
                throw new BadInput(
                        "This would send your code, the task and the test results to %s, which is another computer. To allow that, add --send-to %s."
                                .formatted(host, host));
            }
            moves.allow(own);
        }
        return own;
    }

    private void reply(Round round) {
        Step last = round.steps().getLast();
        Optional<Offer> offer = round.open().filter(_ -> last.event() == Step.Event.PROPOSED);
        print(offer.map(RoundText::offer).orElseGet(() -> List.of(last.get("text"))));
    }

    private String blamed(Moves moves) {
        List<CodeDiff.Row> rows = RoundText.rows(moves.open());
        if (line != null && (line < 1 || line > rows.size())) {
            throw new BadInput("The proposal's lines go from 1 to " + rows.size() + ".");
        }
        return line == null ? "" : rows.get(line - 1).text();
    }

    private void answer(Moves moves, List<String> answers) throws InterruptedException {
        int questions = moves.exercise().about().questions().size();
        if (moves.round().phase() == Phase.QUESTIONS && answers.size() != questions) {
            throw new BadInput("Give %s answers. Put quotes around one that has spaces.".formatted(questions));
        }
        moves.answer(answers);
        status(moves);
    }

    private void print(List<String> texts) {
        String.join("\n", texts)
                .lines()
                .map(each -> Legible.of(each.replace("\t", "    ")))
                .forEach(surroundings.terminal().out()::println);
    }
}
