package onsite.app.systemdesign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import onsite.app.desk.Feature;
import onsite.app.desk.House;
import onsite.app.practice.ExerciseCheck;
import onsite.app.practice.ExerciseCheck.Found;
import onsite.app.practice.Exercises;
import onsite.app.practice.LazyContent;
import onsite.app.practice.Listing;
import onsite.app.practice.Shelf;
import onsite.app.store.Journal;
import onsite.app.store.Turns;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.web.Routes;
import onsite.app.web.Tab;
import onsite.catalog.TeaserFiles;
import onsite.catalog.interview.Questions;
import onsite.catalog.snapshot.Content;
import onsite.design.DesignInterview;
import onsite.design.DesignInterviews;
import onsite.design.SampleProof;
import onsite.exercise.Difficulty;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// System design interviews, as the rest of Onsite knows them.
public final class SystemDesigns implements Feature {
    static final String KIND = Exercises.SYSTEM_DESIGN;
    private static final Logger log = LoggerFactory.getLogger(SystemDesigns.class);

    private final LazyContent<Designs> designs = new LazyContent<>(SystemDesigns::read);
    private final LazyContent<List<Exercise>> listed =
            LazyContent.listing(KIND, content -> designs.of(content).exercises());

    private record Designs(SortedMap<Slug, DesignInterview> all, List<Exercise> exercises) {}

    @Override
    public Shelf shelf(Content content, Journal journal) {
        return new Shelf(KIND, "System design", () -> listed.of(content))
                .listed(Listing.SYSTEMS.inChapter("Design one").linking(new Tab("Simulator", SimulatorRoutes.PATH)));
    }

    @Override
    public Routes pages(House house) {
        var simulations = new Turns();
        return routes -> {
            new InterviewRoutes(house, () -> designs.of(house.content()).all(), simulations).addTo(routes);
            new SimulatorRoutes(house, simulations).addTo(routes);
        };
    }

    @Override
    public List<ExerciseCheck> checks(Content content, SharedWorkshop shared) {
        DesignInterviews read = DesignInterviews.read(content.root());
        var checks = new ArrayList<ExerciseCheck>();
        for (DesignInterview interview : read.interviews().values()) {
            ExerciseCheck.Run run =
                    _ -> new Found(SampleProof.complaints(interview), List.of(SampleProof.contents(interview)));
            var id = new ExerciseId(KIND, interview.slug());
            checks.add(ExerciseCheck.of(id, content.root(), "designs", getClass(), run));
        }
        ExerciseCheck.unreadable("designs", read.diagnostics()).ifPresent(checks::add);
        return checks;
    }

    private static Designs read(Content content) {
        DesignInterviews read = DesignInterviews.read(content.root());
        read.diagnostics().forEach(diagnostic -> log.warn("left out: {}", diagnostic));
        Questions questions = content.interview().questions();
        return new Designs(
                read.interviews(),
                read.interviews().values().stream()
                        .map(interview -> exercise(interview, questions)
                                .with(teaser(content, interview.slug()).teaser()))
                        .toList());
    }

    /// The interview question about the same system knows its theme.
    private static Exercise exercise(DesignInterview interview, Questions questions) {
        Optional<Question> question = Optional.ofNullable(questions.questions().get(interview.slug()))
                .filter(each -> each.round() == RoundType.DESIGN);
        return new Exercise(
                new ExerciseId(KIND, interview.slug()),
                interview.title(),
                List.of(),
                Difficulty.MEDIUM,
                question.map(questions::theme).orElse("System design"),
                question.map(Question::theme).stream().toList(),
                List.of(RoundType.DESIGN),
                Duration.ofMinutes(interview.minutes()),
                Optional.empty(),
                interview.problem());
    }

    private static TeaserFiles teaser(Content content, Slug slug) {
        return TeaserFiles.read(content.root(), "designs", slug);
    }
}
