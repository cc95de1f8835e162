package onsite.migrations.advice;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.migrations.advice.Reading.Finding;
import onsite.migrations.advice.Rubric.Criterion;
import onsite.migrations.advice.Rubric.RedFlag;

/// What a reader's findings meant for one answer.
///
/// @param findings by question; a missing one is a no
/// @param keptVote stored from format 227 on
record Assessment(Answer answer, Map<String, Finding> findings, Level level, Rubric rubric, Optional<Grade> keptVote) {
    private static final String STEERING = "steering";
    private static final String RETOLD = "You told me that one. Do you have another?";

    /// A story or a project with neither of these is too small for any role.
    private static final Set<String> SUBSTANCE = Set.of("stakes", "difficulty");

    Finding finding(String question) {
        return findings.getOrDefault(question, new Finding(false, "", ""));
    }

    Grade vote() {
        if (keptVote.isPresent()) {
            return keptVote.get();
        }
        if (!flags().isEmpty()) {
            return Grade.STRONG_NO;
        }
        if (needed().stream().anyMatch(each -> !each.scope()) || isTrivial()) {
            return Grade.NO;
        }
        return met().size() == counted().size() && declined().isEmpty() ? Grade.STRONG_YES : Grade.YES;
    }

    /// Such as `2 of 7: No`.
    String result() {
        if (answer.isBlank()) {
            return "No answer";
        }
        String role = fits() == Level.SENIOR ? ", for a senior role" : ", for a mid-level role";
        String flag = flags().isEmpty()
                ? ""
                : " (red flag: " + flags().getFirst().name().toLowerCase(Locale.ROOT) + ")";
        return met().size() + " of " + (counted().size() + declined().size()) + ": " + vote().label()
                + (vote().isForHiring() && fits() != level ? role : "") + flag;
    }

    boolean isTrivial() {
        return SUBSTANCE.stream()
                .allMatch(id -> rubric.criterion(id).isPresent() && !finding(id).yes());
    }

    /// Whether missing it only lowers the level that the answer fits.
    boolean lowersLevel(Criterion criterion) {
        return criterion.scope() && !isTrivial();
    }

    private boolean isNeeded(Criterion criterion) {
        return criterion.isNeededAt(level) || (SUBSTANCE.contains(criterion.id()) && isTrivial());
    }

    /// The follow-up questions that the candidate declined or ignored.
    List<String> declined() {
        return answer.conversation().stream()
                .skip(1) // the opening question
                .filter(each ->
                        (each.candidate().isBlank() && each.interviewer().contains(Answer.FOLLOW_UP))
                                || (isFollowUp(each.interviewer()) && Answer.declines(each.candidate())))
                .map(each -> each.interviewer().replaceFirst("(?s)^.*" + Answer.FOLLOW_UP, ""))
                .toList();
    }

    private boolean isFollowUp(String question) {
        return answer.isExperience() || answer.type().equals("answer")
                ? question.endsWith("?") && !question.equals(RETOLD)
                : question.contains(Answer.FOLLOW_UP);
    }

    /// The highest level whose scope the answer has, up to the candidate's own.
    Level fits() {
        return needed().stream()
                .filter(Criterion::scope)
                .map(scope -> scope.needed().orElseThrow() == Level.STAFF ? Level.SENIOR : Level.MID)
                .min(Comparator.naturalOrder())
                .orElse(level);
    }

    /// Whether the answer tells the reader how to grade it.
    boolean steers() {
        return finding(STEERING).yes();
    }

    List<RedFlag> flags() {
        return rubric.flags().stream()
                .filter(flag ->
                        !flag.id().equals(STEERING) && finding(flag.id()).yes())
                .toList();
    }

    /// Leaves out the size and the criteria about the code unless the reader answered them.
    Stream<Criterion> asked() {
        return rubric.criteria().stream()
                .filter(each -> findings.containsKey(each.id())
                        || !(each.code() || each.id().equals("size")));
    }

    List<Criterion> counted() {
        return asked().filter(each -> each.countsAt(level) || isNeeded(each)).toList();
    }

    List<Criterion> met() {
        return counted().stream().filter(each -> finding(each.id()).yes()).toList();
    }

    /// The missing criteria that a yes at this level needs.
    List<Criterion> needed() {
        return missing().filter(this::isNeeded).toList();
    }

    /// The missing criteria that only a strong yes needs.
    List<Criterion> optional() {
        return missing().filter(each -> !isNeeded(each)).toList();
    }

    private Stream<Criterion> missing() {
        return counted().stream().filter(each -> !finding(each.id()).yes());
    }

    String advice(Criterion criterion) {
        return answer.fill(criterion.missed(), criterion);
    }

    /// The words or the code that the reader quoted for a question.
    Optional<Excerpt> quoted(String question) {
        String quote = finding(question).quote();
        return rubric.criterion(question).filter(Criterion::code).isPresent()
                ? Quotes.find(quote, List.of(answer.code())).map(code -> new Excerpt(Timeline.Kind.WORK, code.marked()))
                : Quotes.find(quote, answer.words());
    }
}
