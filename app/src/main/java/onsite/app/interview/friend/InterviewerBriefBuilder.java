package onsite.app.interview.friend;

import java.math.BigDecimal;
import java.math.MathContext;
import java.text.NumberFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.interview.debrief.RoundDebriefSection;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.LazyContent;
import onsite.app.platform.roundkinds.ClarifyingQuestions;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.exercise.ExerciseId;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Problem;
import onsite.exercise.interview.Level;
import onsite.localmodels.questions.KeywordMatcher;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.DesignInterviewCatalog;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.estimates.Estimate;

/// Builds the interviewer's brief, which a friend needs to ask a coding problem or a system design question.
final class InterviewerBriefBuilder {
    /// The reference designs are sized for this level.
    private static final Level LEVEL = Level.SENIOR;

    private final AppContext app;
    private final LazyContent<DesignInterviewCatalog> designs =
            new LazyContent<>(content -> DesignInterviewCatalog.read(content.root()));

    /// @param asks the question that the candidate reads, as Markdown
    /// @param secrets for the interviewer only; its signals describe a strong answer
    /// @param reference the diagram of a good design; empty for a coding problem
    record Brief(String name, String asks, Optional<Problem> problem, InterviewerNotes secrets, String reference) {}

    InterviewerBriefBuilder(AppContext app) {
        this.app = app;
    }

    Brief of(RoundWithFriend shared) {
        return find(shared.item().exercise())
                .orElseThrow(() -> new RefusalException(
                        RefusalReason.GONE, "No such exercise", "This exercise is no longer in Onsite."));
    }

    Optional<Brief> find(ExerciseId id) {
        if (id.is(ExerciseId.PROBLEM)) {
            return app.catalog().problem(id.slug()).map(InterviewerBriefBuilder::of);
        }
        if (id.is(ExerciseRegistry.SYSTEM_DESIGN)) {
            return Optional.ofNullable(designs.of(app.content()).interviews().get(id.slug()))
                    .map(InterviewerBriefBuilder::of);
        }
        return Optional.empty();
    }

    private static Brief of(Problem problem) {
        InterviewerNotes interview = problem.interview();
        List<Question> answers = new ArrayList<>(interview.clarifications());
        Optional.ofNullable(ClarifyingQuestions.of(problem).get(KeywordMatcher.CONSTRAINTS))
                .ifPresent(answers::addFirst);
        return new Brief(
                problem.name(),
                ClarifyingQuestions.statement(problem),
                Optional.of(problem),
                new InterviewerNotes(
                        answers,
                        interview.hints(),
                        interview.followUps(),
                        Stream.concat(RoundDebriefSection.strong(problem).stream(), interview.signals().stream())
                                .toList()),
                "");
    }

    static Brief of(DesignInterview design) {
        ScaleParameters scale = design.scale(LEVEL);
        List<String> strong = new ArrayList<>();
        design.estimates().stream()
                .filter(each -> design.counts(each) && each.expected().containsKey(LEVEL))
                .forEach(estimate -> strong.add(estimate.label() + ": " + expected(estimate) + "."));
        List.of(design.api(), design.data(), design.tradeOffs()).forEach(strong::addAll);
        InterviewerNotes secrets = new InterviewerNotes(
                design.facts(LEVEL).stream()
                        .map(fact -> question(scale, fact.asks().getFirst(), fact.answer()))
                        .toList(),
                List.of(),
                design.deepDives(LEVEL).stream()
                        .filter(dive -> dive.after().isEmpty())
                        .map(dive -> question(scale, dive.ask(), dive.strong()))
                        .toList(),
                strong.stream().map(scale::fill).toList());
        return new Brief(
                design.title(),
                design.problem(),
                Optional.empty(),
                secrets,
                design.reference().text());
    }

    /// Rounded to two significant digits, such as `about 7,000/s` or `about 2.7 TB`.
    private static String expected(Estimate estimate) {
        BigDecimal value =
                BigDecimal.valueOf(estimate.expected().getOrDefault(LEVEL, 0.0)).round(new MathContext(2));
        NumberFormat format = NumberFormat.getInstance(Locale.US);
        format.setMaximumFractionDigits(6);
        String unit = estimate.unit();
        return "about " + format.format(value) + (unit.startsWith("/") ? "" : " ") + unit;
    }

    private static Question question(ScaleParameters scale, String question, String answer) {
        return new Question(scale.fill(question), scale.fill(answer), List.of());
    }
}
