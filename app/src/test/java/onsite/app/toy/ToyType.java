package onsite.app.toy;

import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.lifecycle.ExerciseType;
import onsite.app.platform.registry.ContentCheckTask.Found;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundLength;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.catalog.snapshot.LoadedContent;
import onsite.catalog.yaml.YamlBinder;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Grader;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Judgement.Timings;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Agenda;
import onsite.interviewer.Brief;

/// Describes and grades toys.
public final class ToyType implements ExerciseType<Toy> {
    public static final ExerciseId GREETING = ExerciseId.of("toy:greeting");

    /// Adds the folder of [#GREETING] to the content.
    public static void writeGreeting(Path content) throws IOException {
        Path folder = Files.createDirectories(content.resolve("toys/greeting"));
        Files.writeString(folder.resolve("toy.yaml"), """
                name: Say hello
                aliases: [good manners]
                statement: Greet the interviewer.
                hints:
                  - What do you say when you meet someone?
                  - Print a five-letter word.
                """);
    }

    @Override
    public Names names() {
        return new Names("toy", "toys", "Toys", "Toy");
    }

    @Override
    public PracticeMenuPlacement listing() {
        return PracticeMenuPlacement.of("Toys", 60, "/practice/toy", "Practice your manners.");
    }

    @Override
    public Loaded<Toy> read(Path content) {
        try (Stream<Path> folders = Files.list(content.resolve("toys"))) {
            var binder = new YamlBinder((_, mistake) -> fail(mistake));
            List<Toy> toys = new ArrayList<>();
            for (Path folder : folders.sorted().toList()) {
                String yaml = Files.readString(folder.resolve("toy.yaml"));
                var slug = new Slug(folder.getFileName().toString());
                toys.add(new Toy(slug, binder.read(yaml, Toy.About.class).orElseThrow()));
            }
            return new Loaded<>(toys, List.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Slug slug(Toy toy) {
        return toy.slug();
    }

    @Override
    public ExerciseInfo describe(Toy toy, LoadedContent content) {
        return new ExerciseInfo(
                        new ExerciseId(names().kind(), toy.slug()),
                        toy.about().name(),
                        toy.about().aliases(),
                        Difficulty.MEDIUM,
                        "Manners",
                        List.of("politeness"),
                        List.of(RoundType.CODING),
                        Duration.ofMinutes(20),
                        Optional.empty(),
                        toy.about().statement())
                .in(List.of(Language.PYTHON));
    }

    @Override
    public Verifier<Toy> verifier(Path content, SharedProgramRunner shared) {
        return (_, _) -> new Found(List.of(), List.of());
    }

    @Override
    public List<RoundKind> roundKinds() {
        var facts = new TreeMap<>(
                Map.of(0, new InterviewerNotes.Question("Which language do you speak?", "English.", List.of())));
        var brief = new Brief(
                "Greet the interviewer.",
                facts,
                "Print a greeting.",
                Brief.numbered(List.of("Think of a phone call.", "It has five letters.", "Say hello.")),
                0,
                List.of(),
                "",
                Agenda.CODING);
        return List.of(RoundKind.builder("manners", names().kind(), RoundType.CODING, RoundLength.fixed(7))
                .menu(15, "Manners")
                .script((_, _, _) -> Optional.of(brief))
                .measure(StandardMeasure.VERDICTS_WITH_REVEALING_HINTS)
                .overMcp()
                .build());
    }

    @Override
    public Optional<EditorAdapter<Toy>> code() {
        return Optional.of(new ToyEditorAdapter());
    }

    @Override
    public Optional<Grader> grader(Toy toy, int stage, SharedProgramRunner shared) {
        return Optional.of(ToyType::grade);
    }

    private static Judgement grade(Submission submission, TestScope scope, JudgingListener progress) {
        progress.running(1);
        boolean polite = submission.files().toString().contains("hello");
        return new Judgement(
                polite ? Verdict.ACCEPTED : Verdict.WRONG_ANSWER,
                submission.exercise(),
                submission.language(),
                polite ? 1 : 0,
                1,
                polite ? Optional.empty() : Optional.of(Failure.of("nobody said hello", Optional.of(1))),
                List.of(),
                List.of(),
                Optional.empty(),
                Timings.NONE,
                0,
                "");
    }
}
