package onsite.app.platform.rounds;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.coach.mock.WordsVote;
import onsite.exercise.interview.Grade;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Assessment;
import onsite.rubrics.Exchange;
import onsite.rubrics.Quotes;
import onsite.rubrics.Reading;
import onsite.rubrics.Rubric;
import onsite.rubrics.Rubric.Criterion;

/// The view model of `findings.jte`: what a reader made of the candidate's words, or how to get one. Only the remarks
/// come from the reader. Everything else is prepared, so advice is the same whoever reads.
///
/// @param subject the key of the reading
/// @param reading empty until somebody has tried to read
public record ReadingView(String subject, Optional<Reading> reading, Role role) {
    /// What a reading means for the page's result.
    public enum Role {
        /// It may add to the result, or change it.
        OPTIONAL,
        /// There is no vote without it, so it's the page's next step.
        AWAITED,
        /// The round gets no vote either way.
        FEEDBACK
    }

    /// One red flag or criterion.
    ///
    /// @param passage the words that show it
    /// @param remark the reader's; may be empty
    /// @param advice may be empty
    public record Point(String name, Optional<Quotes.Passage> passage, String remark, String advice) {}

    /// One answer.
    ///
    /// @param result such as `2 of 7: No`
    /// @param needed what a yes still needs
    /// @param scope what a story of the candidate's level would add
    /// @param optional what a strong yes still needs
    public record Section(
            String title,
            String result,
            boolean passed,
            List<Point> flags,
            List<Point> needed,
            List<Point> scope,
            List<Point> met,
            List<Point> optional,
            List<Exchange> followUps,
            Optional<Assessment.Coaching> coaching) {}

    public ReadingView(String subject, Optional<Reading> reading) {
        this(subject, reading, Role.OPTIONAL);
    }

    ReadingView as(Role other) {
        return new ReadingView(subject, reading, other);
    }

    /// Whether the page has to keep strong answers back, because the candidate could paste them into the follow-ups.
    public boolean hidesAnswers() {
        return reading.map(Reading::mayStillAsk).orElse(true);
    }

    public boolean urgent() {
        return role == Role.AWAITED && status() != Reading.Status.STEERED;
    }

    public static String address(String subject) {
        return "/read/" + subject;
    }

    public String address() {
        return address(subject);
    }

    public Reading.Status status() {
        return reading.map(Reading::status).orElse(Reading.Status.UNREAD);
    }

    public Optional<Grade> vote() {
        return reading.flatMap(Reading::vote);
    }

    /// Such as `Yes, for a mid-level role`; empty without a vote.
    public String result() {
        return reading.flatMap(it -> it.vote()
                        .map(vote -> WordsVote.read(vote, it.fits(), it.level()).label(vote)))
                .orElse("");
    }

    /// The label of the button that leads on; empty if nothing is left to do.
    public String action() {
        return switch (status()) {
            case UNREAD -> "Get feedback";
            case PROBING -> "Answer the follow-ups";
            case UNCONFIRMED -> "Check the transcript";
            case STEERED, VOTED -> "";
        };
    }

    /// Explains the [#action].
    public String invitation() {
        return switch (status()) {
            case UNREAD -> "Onsite can't grade words by itself. Ask a language model, any capable chat, or a friend.";
            case PROBING -> "Nothing counts against you until you've been asked about it.";
            case UNCONFIRMED -> "Your assistant passed your words on, so confirm that they're yours.";
            case STEERED, VOTED -> "";
        };
    }

    public List<String> headline() {
        return switch (status()) {
            case UNREAD ->
                List.of(
                        "Not graded yet.",
                        reading.filter(it -> it.hasBegun() && it.waivedAt().isEmpty())
                                        .isPresent()
                                ? "Your latest answers still need feedback."
                                : "Your answers still need feedback.");
            case PROBING -> List.of("Not graded yet.", "The interviewer has more questions.");
            case UNCONFIRMED -> List.of("Not graded yet.", "Confirm that these were your words.");
            case STEERED -> List.of("No grade.", "One of your answers tries to dictate its grade.");
            case VOTED -> List.of(verdict(reading.orElseThrow()));
        };
    }

    private static String verdict(Reading read) {
        Assessment worst = read.assessments().stream()
                .min(Comparator.comparing(Assessment::vote))
                .orElseThrow();
        if (read.vote().orElseThrow().isForHiring()) {
            if (read.fits() != read.level()) {
                return "Your level calls for a bigger example.";
            }
            if (!worst.vote().isForHiring()) {
                return "Most of what you said holds up.";
            }
            if (read.assessments().stream().anyMatch(each -> !each.declined().isEmpty())) {
                return "You didn't answer every follow-up question.";
            }
            return "What you said holds up.";
        }
        if (worst.flags().isEmpty()
                && read.assessments().stream()
                        .anyMatch(each -> each.answer().type() == AnswerType.DESIGN_INVARIANT
                                && !each.vote().isForHiring())) {
            return "You didn't rule out something that must never happen.";
        }
        long failed = read.assessments().stream()
                .filter(each -> !each.vote().isForHiring())
                .count();
        boolean isDesign = worst.flags().isEmpty() && worst.needed().stream().anyMatch(Rubric.Criterion::code);
        String what = failed > 1
                ? "Your answers"
                : isDesign ? "Its design" : noun(worst.answer().type());
        return what + (worst.flags().isEmpty() ? " fell short." : " raised a red flag.");
    }

    private static String noun(AnswerType type) {
        return switch (type) {
            case STORY -> "Your story";
            case PROJECT, ANSWER -> "Your answer";
            case APPROACH, PROGRAM, DIAGNOSIS, QUERY, OBJECT_MODEL, COORDINATION, VERIFICATION -> "Your explanation";
            case REVIEW_COMMENT -> "Your comments";
            case INDEPENDENCE -> "Your own part";
            case DESIGN_API -> "Your API";
            case DESIGN_DATA -> "Your data model";
            case DESIGN_INVARIANT -> "A safeguard";
            case DESIGN_CLAIM, DESIGN_BONUS -> "Your description";
            case DESIGN_DIVE -> "A deep dive";
            case POSTMORTEM -> "Your postmortem";
            case STATUS_UPDATE -> "Your status updates";
        };
    }

    /// Whether the vote is a yes although an answer got a no.
    public boolean isOutvoted() {
        return vote().filter(Grade::isForHiring).isPresent()
                && sections().stream().anyMatch(each -> !each.passed());
    }

    /// The words that instruct the reader.
    public List<Quotes.Passage> steering() {
        return reading.stream()
                .flatMap(it -> it.assessments().stream())
                .filter(Assessment::steers)
                .flatMap(each -> passage(each, Rubric.RedFlag.STEERING).stream())
                .toList();
    }

    /// Worst first. Empty until there's a vote, because advice would give away the answers to the follow-ups.
    public List<Section> sections() {
        return reading.filter(it -> it.vote().isPresent()).stream()
                .flatMap(it -> IntStream.range(0, it.parts().size())
                        .boxed()
                        .sorted(Comparator.comparing(
                                i -> it.assessments().get(i).vote()))
                        .map(i -> section(
                                it.assessments().get(i), it.parts().get(i).followUps())))
                .toList();
    }

    private static Section section(Assessment read, List<Exchange> followUps) {
        Function<Criterion, Point> missing = each ->
                new Point(each.name(), Optional.empty(), read.finding(each.id()).why(), read.advice(each));
        Predicate<Criterion> lowersLevel = each -> each.scope() && !read.isTrivial();
        List<Point> flags = read.flags().stream()
                .map(flag -> new Point(
                        flag.name(),
                        passage(read, flag.id()),
                        read.finding(flag.id()).why(),
                        flag.says()))
                .toList();
        List<Point> needed =
                read.needed().stream().filter(lowersLevel.negate()).map(missing).toList();
        List<Point> met = read.met().stream()
                .map(each -> new Point(
                        each.name(),
                        passage(read, each.id()),
                        read.finding(each.id()).why(),
                        ""))
                .toList();
        List<Point> optional = Stream.concat(
                        read.optional().stream().map(missing),
                        read.declined().stream()
                                .map(question -> new Point(
                                        "Follow-up", Optional.empty(), "", "You didn't answer “" + question + "”")))
                .toList();
        return new Section(
                read.answer().title(),
                result(read),
                read.vote().isForHiring(),
                flags,
                needed,
                read.needed().stream().filter(lowersLevel).map(missing).toList(),
                met,
                optional,
                followUps.stream().filter(each -> !each.candidate().isBlank()).toList(),
                read.coaching());
    }

    /// Names a red flag, because the count wouldn't explain that vote.
    private static String result(Assessment read) {
        if (read.answer().isBlank()) {
            return "No answer";
        }
        String vote = WordsVote.read(read.vote(), read.fits(), read.level()).label(read.vote());
        String flag = read.flags().isEmpty()
                ? ""
                : " (red flag: " + read.flags().getFirst().name().toLowerCase(Locale.ROOT) + ")";
        return read.met().size() + " of "
                + (read.counted().size() + read.declined().size()) + ": " + vote + flag;
    }

    private static Optional<Quotes.Passage> passage(Assessment read, String question) {
        return Quotes.find(read.finding(question).quote(), read.answer().quotable(question));
    }

    /// Who read, and how Onsite checked them.
    public String provenance() {
        return reading.stream()
                .flatMap(it -> it.readers().stream())
                .map(reader -> switch (reader.delivery()) {
                    case SERVER -> "Read by " + reader.name() + ". It passed the exam, and Onsite checked its quotes.";
                    case MCP ->
                        "Read by your assistant. It passed a test on four sample answers, and Onsite checked its quotes.";
                    case CHAT ->
                        "Read by your chat. It passed a test on four sample answers, and Onsite checked its quotes.";
                    case FRIEND -> "Read by a friend.";
                })
                .distinct()
                .collect(Collectors.joining(" "));
    }

    public boolean isOpenToFriend() {
        return action().isEmpty() && reading.filter(Reading::isOpenToFriend).isPresent();
    }
}
