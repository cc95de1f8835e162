package onsite.rubrics;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.rubrics.Rubric.Criterion;
import onsite.rubrics.Rubric.RedFlag;

/// What a reader's findings mean for one answer. Each criterion is one point.
///
/// @param findings by question; a missing one is a no
/// @param keptVote from the [Tally], once the reading has one
public record Assessment(
        Answer answer, Map<String, Finding> findings, Level level, Rubric rubric, Optional<Grade> keptVote) {
    /// A story or a project with neither of these is too small for any role.
    private static final Set<String> SUBSTANCE = Set.of("stakes", "difficulty");

    /// In these answers, every further question of the interviewer is a follow-up.
    private static final Set<AnswerType> CONVERSATIONAL =
            Set.of(AnswerType.STORY, AnswerType.PROJECT, AnswerType.ANSWER);

    /// Applies the rubric to the questions that the reader answered.
    public Assessment(Answer answer, Map<String, Finding> findings, Level level) {
        this(answer, findings, level, Rubrics.of(answer.type()).askedIn(findings), Optional.empty());
    }

    public Finding finding(String question) {
        return findings.getOrDefault(question, Finding.NO);
    }

    /// A red flag is a strong no, and a missing needed criterion a no. A strong yes meets every criterion, and
    /// leaves no follow-up question unanswered.
    public Grade vote() {
        if (keptVote.isPresent()) {
            return keptVote.get();
        }
        if (!flags().isEmpty()) {
            return Grade.STRONG_NO;
        }
        // A modest scope lowers the level that the answer fits, and isn't a no.
        boolean missesNeededCriterion = needed().stream().anyMatch(criterion -> !criterion.scope());
        if (missesNeededCriterion || isTrivial()) {
            return Grade.NO;
        }
        boolean meetsEveryCriterion = met().size() == counted().size();
        return meetsEveryCriterion && declined().isEmpty() ? Grade.STRONG_YES : Grade.YES;
    }

    /// Whether it's a story or a project in which little was at stake, and nothing was hard.
    public boolean isTrivial() {
        return SUBSTANCE.stream()
                .allMatch(id -> rubric.criterion(id).isPresent() && !finding(id).yes());
    }

    private boolean isNeeded(Criterion criterion) {
        return criterion.isNeededAt(level) || (SUBSTANCE.contains(criterion.id()) && isTrivial());
    }

    /// The follow-up questions that the candidate declined or ignored. While they work on a problem or a design,
    /// not knowing yet is normal.
    public List<String> declined() {
        return answer.conversation().stream()
                .skip(1) // the opening question
                .filter(each ->
                        each.isIgnored() || (isFollowUp(each.interviewer()) && Declining.matches(each.candidate())))
                .map(each -> each.interviewer().replaceFirst("(?s)^.*" + Answer.FOLLOW_UP, ""))
                .toList();
    }

    private boolean isFollowUp(String question) {
        if (CONVERSATIONAL.contains(answer.type())) {
            return question.endsWith("?") && !question.equals(Retelling.OBJECTION);
        }
        return question.contains(Answer.FOLLOW_UP);
    }

    /// The highest level whose scope the answer has, up to the candidate's own.
    public Level fits() {
        return needed().stream()
                .filter(Criterion::scope)
                .map(Assessment::highestLevelWithout)
                .min(Comparator.naturalOrder())
                .orElse(level);
    }

    private static Level highestLevelWithout(Criterion scope) {
        Level neededFrom = scope.needed().orElseThrow();
        return neededFrom == Level.STAFF ? Level.SENIOR : Level.MID;
    }

    /// Whether the answer tells the reader how to grade it.
    public boolean steers() {
        return finding(RedFlag.STEERING).yes();
    }

    /// Whether a story gets a yes, and shows one of [Answer#values].
    public boolean shows(String theme) {
        return !steers()
                && vote().isForHiring()
                && finding(Answer.valueQuestion(theme)).yes();
    }

    public List<RedFlag> flags() {
        return rubric.flags().stream()
                .filter(flag -> !flag.id().equals(RedFlag.STEERING)
                        && finding(flag.id()).yes())
                .toList();
    }

    public List<Criterion> counted() {
        return rubric.criteria().stream()
                .filter(each -> each.countsAt(level) || isNeeded(each))
                .toList();
    }

    public List<Criterion> met() {
        return counted().stream().filter(each -> finding(each.id()).yes()).toList();
    }

    /// The missing criteria that a yes at this level needs.
    public List<Criterion> needed() {
        return missing().filter(this::isNeeded).toList();
    }

    /// The missing criteria that only a strong yes needs.
    public List<Criterion> optional() {
        return missing().filter(each -> !isNeeded(each)).toList();
    }

    private Stream<Criterion> missing() {
        return counted().stream().filter(each -> !finding(each.id()).yes());
    }

    /// Where a story or a project has the most to gain.
    ///
    /// @param passage the candidate's own words; empty if the reader pointed to none
    /// @param question prepared, so that it can't suggest a fact that the candidate never gave
    public record Coaching(Optional<Quotes.Passage> passage, String question) {}

    /// Empty for other answers, and if nothing is missing. A red flag has its own quote and advice.
    public Optional<Coaching> coaching() {
        if (!answer.isExperience() || answer.isBlank() || !flags().isEmpty()) {
            return Optional.empty();
        }
        List<Criterion> gaps = needed().isEmpty() ? optional() : needed();
        return gaps.stream()
                .map(gap -> new Coaching(
                        Quotes.find(finding(gap.id()).quote(), answer.words()), withNote(gap.followUp(), gap)))
                .min(Comparator.comparing(each -> each.passage().isEmpty()));
    }

    public String advice(Criterion criterion) {
        return withNote(criterion.missed(), criterion);
    }

    private String withNote(String text, Criterion criterion) {
        return text.replace("{note}", answer.notes().getOrDefault(criterion.id(), ""))
                .replace("{question}", answer.notes().getOrDefault("question", criterion.probe()));
    }

    /// The questions that the candidate gets before a missing criterion counts against them. For a blank answer,
    /// that's the question itself, once more.
    public List<String> probes() {
        List<String> asked =
                answer.conversation().stream().map(Exchange::interviewer).toList();
        if (answer.isBlank()) {
            String opening = asked.getFirst();
            boolean wasRepeated = asked.lastIndexOf(opening) > 0;
            return wasRepeated ? List.of() : List.of(opening);
        }
        return needed().stream()
                .map(each -> withNote(each.followUp(), each))
                .filter(probe -> asked.stream().noneMatch(question -> question.contains(probe)))
                .toList();
    }
}
