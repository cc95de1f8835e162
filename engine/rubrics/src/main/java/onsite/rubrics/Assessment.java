package onsite.rubrics;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.rubrics.Rubric.Criterion;
import onsite.rubrics.Rubric.RedFlag;

/// What a reader's findings mean for one answer. Each criterion is one point.
///
/// @param findings by question; a missing one is a no
public record Assessment(Answer answer, Map<String, Finding> findings, Level level) {
    /// A whole reply that only declines to answer.
    private static final Pattern DECLINED = Pattern.compile(
            "(?:(?:sorry|well|hm+|um+|honestly|pass|skip|no idea|nothing (?:else|more|to add)|that(?:.s| is) (?:all|it)"
                    + "|(?:I.m |I am )?not sure|I (?:don.t|do not|can.t) (?:know|remember|say)(?: how(?: I.d| I would| to) do \\w+)?)\\W*+)++",
            Pattern.CASE_INSENSITIVE);

    public Finding finding(String question) {
        return findings.getOrDefault(question, Finding.NO);
    }

    /// A red flag is a strong no, and a missing needed criterion a no. A strong yes meets every criterion, and
    /// leaves no follow-up question unanswered.
    public Grade vote() {
        if (!flags().isEmpty()) {
            return Grade.STRONG_NO;
        }
        if (needed().stream().anyMatch(each -> !each.scope())) {
            return Grade.NO;
        }
        return met().size() == counted().size() && declined().isEmpty() ? Grade.STRONG_YES : Grade.YES;
    }

    /// The follow-up questions that the candidate declined to answer. While they work on a problem or a design, not
    /// knowing yet is normal.
    public List<String> declined() {
        boolean isTalk =
                Set.of(AnswerType.STORY, AnswerType.PROJECT, AnswerType.ANSWER).contains(answer.type());
        return answer.conversation().stream()
                .skip(1)
                .filter(each -> isTalk
                        ? each.interviewer().endsWith("?")
                                && !each.interviewer().equals(Retelling.OBJECTION)
                        : each.interviewer().startsWith(Answer.FOLLOW_UP))
                .filter(each -> DECLINED.matcher(each.candidate().strip()).matches())
                .map(each -> each.interviewer().replace(Answer.FOLLOW_UP, ""))
                .toList();
    }

    /// The highest level whose scope the answer has, up to the candidate's own.
    public Level fits() {
        return needed().stream()
                .filter(Criterion::scope)
                .map(each -> each.needed().orElseThrow() == Level.STAFF ? Level.SENIOR : Level.JUNIOR)
                .min(Comparator.naturalOrder())
                .orElse(level);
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
        return answer.type().rubric().flags().stream()
                .filter(flag -> !flag.id().equals(RedFlag.STEERING)
                        && finding(flag.id()).yes())
                .toList();
    }

    public List<Criterion> counted() {
        return answer.type().rubric().criteria().stream()
                .filter(each -> each.countsAt(level))
                .toList();
    }

    public List<Criterion> met() {
        return counted().stream().filter(each -> finding(each.id()).yes()).toList();
    }

    /// The missing criteria that a yes at this level needs.
    public List<Criterion> needed() {
        return missing().filter(each -> each.isNeededAt(level)).toList();
    }

    /// The missing criteria that only a strong yes needs.
    public List<Criterion> optional() {
        return missing().filter(each -> !each.isNeededAt(level)).toList();
    }

    private Stream<Criterion> missing() {
        return counted().stream().filter(each -> !finding(each.id()).yes());
    }

    public String advice(Criterion criterion) {
        return withNote(criterion.missed(), criterion);
    }

    private String withNote(String text, Criterion criterion) {
        return text.replace("{note}", answer.notes().getOrDefault(criterion.id(), ""));
    }

    /// The questions that the candidate gets before a missing criterion counts against them. For a blank answer,
    /// that's the question itself, once more.
    public List<String> probes() {
        List<String> asked =
                answer.conversation().stream().map(Exchange::interviewer).toList();
        if (answer.isBlank()) {
            return asked.lastIndexOf(asked.getFirst()) > 0 ? List.of() : List.of(asked.getFirst());
        }
        return needed().stream()
                .map(each -> withNote(each.followUp(), each))
                .filter(probe -> asked.stream().noneMatch(question -> question.contains(probe)))
                .toList();
    }
}
