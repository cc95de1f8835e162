package onsite.app.systemdesign;

import java.util.function.Supplier;
import java.util.SequencedMap;
import java.nio.file.Path;
import onsite.app.lifecycle.ExerciseType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.practice.ExerciseCheck.Found;
import onsite.app.practice.Exercises;
import onsite.app.practice.Listing;
import onsite.app.store.Turns;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.web.Routes;
import onsite.app.web.Tab;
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

/// System design interviews, which simulate the candidate's drawing.
public final class SystemDesignType implements ExerciseType<DesignInterview> {
    static final String KIND = Exercises.SYSTEM_DESIGN;

    @Override
    public Names names() {
        return new Names(KIND, "designs", "System design", "");
    }

    @Override
    public Listing listing() {
        return Listing.SYSTEMS.inChapter("Design one").linking(new Tab("Simulator", SimulatorRoutes.PATH));
    }

    @Override
    public Loaded<DesignInterview> read(Path content) {
        DesignInterviews read = DesignInterviews.read(content);
        return new Loaded<>(read.interviews().values(), read.diagnostics());
    }

    @Override
    public Slug slug(DesignInterview interview) {
        return interview.slug();
    }

    /// Takes the theme from the interview question about the same system.
    @Override
    public Exercise describe(DesignInterview interview, Content content) {
        Questions questions = content.interview().questions();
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

    @Override
    public Verifier<DesignInterview> verifier(Path content, SharedWorkshop shared) {
        return (interview, _) -> new Found(SampleProof.complaints(interview), List.of(SampleProof.contents(interview)));
    }

    @Override
    public Routes pages(House house, Supplier<SequencedMap<Slug, DesignInterview>> interviews) {
        var simulations = new Turns();
        return routes -> {
            new InterviewRoutes(house, interviews, simulations).addTo(routes);
            new SimulatorRoutes(house, simulations).addTo(routes);
        };
    }
}
