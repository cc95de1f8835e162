package onsite.app.exercises.questions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.answers.QuestionFinder;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.html.Tab;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.registry.PastedQuestion;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.roundkinds.ExerciseDraw;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundLength;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SingleEntryCache;
import onsite.app.platform.web.Routes;
import onsite.catalog.interview.QuestionBank;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.ExerciseTeaser;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;

/// Registers interview questions, which are answered without running code, as an exercise type.
public final class InterviewQuestionsFeature implements Feature {
    private static final Pattern SPACES = Pattern.compile("\\s+");

    private static final String PASTED = "Pasted questions";

    /// Behavioral questions come first among ours, because every company asks them.
    private static final PracticeMenuPlacement LISTING = PracticeMenuPlacement.QUESTIONS
            .inChapters(
                    question -> ExerciseRegistry.isPasted(question.id())
                            ? PASTED
                            : question.rounds().getFirst().label(),
                    Stream.concat(
                                    Stream.of(PASTED),
                                    Stream.concat(Stream.of(RoundType.BEHAVIORAL), Stream.of(RoundType.values()))
                                            .map(RoundType::label))
                            .toList())
            .linking(new Tab("Your stories", "/stories"), new Tab("Paste a question", PastedQuestionPages.PATH));

    @Override
    public ExercisesOfType exercisesOfType(LoadedContent content, Journal journal) {
        QuestionBank all = content.interview().questions();
        List<ExerciseInfo> questions = all.questions().values().stream()
                .map(question -> exercise(question, all.theme(question)))
                .toList();
        var pasted = journal.entries(PastedQuestion.KIND);
        var both = new SingleEntryCache<List<ExerciseInfo>>();
        return new ExercisesOfType(
                ExerciseId.QUESTION,
                "Interview questions",
                () -> both.get(
                        pasted.current(),
                        () -> Stream.concat(
                                        questions.stream(),
                                        QuestionFinder.pasted(pasted.current()).stream()
                                                .map(each -> exercise(each, PASTED)))
                                .toList()),
                LISTING);
    }

    @Override
    public List<RoundKind> roundKinds() {
        return List.of(
                kind(RoundType.BEHAVIORAL, 10).menu(130, "Behavioral").overMcp().build(),
                kind(RoundType.PROJECT, 45).overMcp().build(),
                kind(RoundType.DOMAIN, 45).overMcp().build(),
                kind(RoundType.CROSS_FUNCTIONAL, 45).overMcp().build(),
                kind(RoundType.CODE_REVIEW, 45).build());
    }

    private static RoundKind.Builder kind(RoundType type, int minutes) {
        return RoundKind.builder(type.id(), ExerciseId.QUESTION, type, RoundLength.fixed(minutes))
                .draw(new ExerciseDraw.AsInLoop())
                .measure(StandardMeasure.NOTHING);
    }

    @Override
    public Routes pages(AppContext app) {
        return routes -> {
            new SelfRatedExercisePages(app).addTo(routes);
            // First, because a question's id would match its path.
            new ResumePages(app).addTo(routes);
            new PastedQuestionPages(app).addTo(routes);
        };
    }

    private static ExerciseInfo exercise(Question question, String theme) {
        return new ExerciseInfo(
                        ExerciseId.question(question.slug()),
                        question.name(),
                        List.of(),
                        question.difficulty(),
                        theme,
                        List.of(question.isPasted() ? Question.PASTED : question.theme()),
                        List.of(question.round()),
                        expected(question.round()),
                        Optional.empty(),
                        question.asks())
                .with(new ExerciseTeaser(opening(question), ""));
    }

    /// The question's opening: up to the first question mark, or the first period after 60 characters.
    private static String opening(Question question) {
        String text = SPACES.matcher(question.asks()).replaceAll(" ").replace("`", "");
        for (int i = text.indexOf(' ', 1); i > 0; i = text.indexOf(' ', i + 1)) {
            if (text.charAt(i - 1) == '?' || (text.charAt(i - 1) == '.' && i > 60)) {
                return text.substring(0, i);
            }
        }
        return text;
    }

    private static Duration expected(RoundType round) {
        return switch (round) {
            case DESIGN, OBJECT_DESIGN -> Duration.ofMinutes(45);
            default -> Duration.ofMinutes(20);
        };
    }
}
