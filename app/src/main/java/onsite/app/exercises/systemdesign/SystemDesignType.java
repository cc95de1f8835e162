package onsite.app.exercises.systemdesign;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Supplier;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.html.Tab;
import onsite.app.platform.lifecycle.ExerciseType;
import onsite.app.platform.lifecycle.SessionType;
import onsite.app.platform.modelclient.BackgroundRequests;
import onsite.app.platform.registry.ContentCheckTask.Found;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.registry.RunnableSystemListing;
import onsite.app.platform.roundkinds.ExerciseDraw;
import onsite.app.platform.roundkinds.Room;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundLength;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SerialTaskRunner;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.web.Routes;
import onsite.catalog.interview.QuestionBank;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.DesignInterviewCatalog;
import onsite.systemdesign.SampleDesignVerifier;

/// System design interviews, which simulate the candidate's drawing, unless they pasted the question.
public final class SystemDesignType implements ExerciseType<DesignInterview> {
    static final String KIND = ExerciseRegistry.SYSTEM_DESIGN;
    private static final String CHAPTER = "Design it, then break it";

    /// Shared by the rooms, the simulator's page and the apps that hold interviews.
    static final SerialTaskRunner SIMULATIONS = new SerialTaskRunner();

    private final BackgroundRequests proposals = new BackgroundRequests();

    @Override
    public Names names() {
        return new Names(KIND, "designs", "System design", "");
    }

    @Override
    public PracticeMenuPlacement listing() {
        return PracticeMenuPlacement.SYSTEMS
                .inChapters(
                        design -> ExerciseRegistry.isPasted(design.id()) ? PastedDesigns.CHAPTER : CHAPTER,
                        List.of(PastedDesigns.CHAPTER, CHAPTER))
                .linking(
                        new Tab("Simulator", SimulatorRoutes.PATH),
                        new Tab("Paste a question", PastedDesignPages.PATH));
    }

    @Override
    public Loaded<DesignInterview> read(Path content) {
        DesignInterviewCatalog read = DesignInterviewCatalog.read(content);
        return new Loaded<>(read.interviews().values(), read.diagnostics());
    }

    @Override
    public Slug slug(DesignInterview interview) {
        return interview.slug();
    }

    /// Takes the theme from the interview question about the same system.
    @Override
    public ExerciseInfo describe(DesignInterview interview, LoadedContent content) {
        QuestionBank questions = content.interview().questions();
        Optional<Question> question = Optional.ofNullable(questions.questions().get(interview.slug()))
                .filter(each -> each.round() == RoundType.DESIGN);
        return new ExerciseInfo(
                new ExerciseId(KIND, interview.slug()),
                interview.title(),
                interview.aliases(),
                Difficulty.MEDIUM,
                question.map(questions::theme).orElse("System design"),
                question.map(Question::theme).stream().toList(),
                List.of(RoundType.DESIGN),
                Duration.ofMinutes(interview.minutes()),
                Optional.empty(),
                interview.problem());
    }

    @Override
    public List<ExerciseInfo> pasted(Journal journal) {
        return new PastedDesigns(journal).listed();
    }

    @Override
    public Optional<ExerciseId> companion(DesignInterview interview) {
        return interview.system().map(system -> new ExerciseId(RunnableSystemListing.KIND, system));
    }

    @Override
    public Verifier<DesignInterview> verifier(Path content, SharedProgramRunner shared) {
        return (interview, _) -> new Found(
                SampleDesignVerifier.complaints(interview), List.of(SampleDesignVerifier.contents(interview)));
    }

    @Override
    public Optional<SessionType<?, ?>> session(AppContext app, Function<Slug, DesignInterview> interviews) {
        return Optional.of(new DesignSessionType(app, interviews, proposals));
    }

    @Override
    public List<RoundKind> roundKinds() {
        var room = new Room.OwnPage(
                "System design",
                "Ask, estimate, draw, and see your design run. What you do there is this round's result.",
                "Go to the whiteboard");
        return List.of(RoundKind.builder("design", names().kind(), RoundType.DESIGN, RoundLength.fixed(45))
                .menu(70, "System design")
                .draw(new ExerciseDraw.AsInLoop())
                .room(room)
                .tools(DesignWorkspace::tools)
                .measure(StandardMeasure.REPORTED)
                .overMcp()
                .build());
    }

    @Override
    public Routes pages(AppContext app, Supplier<SequencedMap<Slug, DesignInterview>> interviews) {
        return routes -> {
            new SimulatorRoutes(app, SIMULATIONS).addTo(routes);
            new PastedDesignPages(app, proposals).addTo(routes);
        };
    }
}
