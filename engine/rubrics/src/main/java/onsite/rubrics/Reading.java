package onsite.rubrics;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.rubrics.Reader.Delivery;

/// The state of reading some answers, from the first request to the vote. Immutable. The components are part of the
/// data format.
///
/// @param confirmed whether the candidate has confirmed that an app passed their words on unchanged
/// @param vote stored, so that it survives a change of the rubrics; empty unless the status is [Status#VOTED]
/// @param tally empty without a vote
/// @param waivedAt when the candidate gave up the follow-up questions, to see strong answers
public record Reading(
        Level level,
        List<Part> parts,
        Attempt attempt,
        boolean confirmed,
        Optional<Grade> vote,
        Optional<Tally> tally,
        Optional<Instant> waivedAt) {
    /// Stands in for a deleted transcript that a vote rests on.
    public static final String ERASED = "[deleted]";

    public enum Status {
        /// Some words wait for a reader.
        UNREAD,
        /// The candidate has follow-up questions to answer.
        PROBING,
        /// An answer tells the reader how to grade it, so there's no vote.
        STEERED,
        UNCONFIRMED,
        VOTED
    }

    /// @param followUps what the candidate was asked after the round
    /// @param reader empty until somebody has read all of its words
    public record Part(
            Answer answer, List<Exchange> followUps, Map<String, Finding> findings, Optional<Reader> reader) {
        public Part {
            followUps = List.copyOf(followUps);
            findings = Map.copyOf(findings);
        }

        /// The answer with its follow-ups.
        public Answer whole() {
            return answer.followedBy(followUps);
        }

        /// A friend may overrule a model, but not another friend, and not without the transcript.
        public boolean isOpenToFriend() {
            return !whole().isBlank()
                    && !answer.spoken().equals(ERASED)
                    && reader.filter(each -> each.delivery() == Delivery.FRIEND).isEmpty();
        }

        /// Remarks go, too, because they may repeat what was said.
        private Part withoutSpoken(boolean counted) {
            if (answer.spoken().isBlank()) {
                return this;
            }
            if (!counted) {
                return new Part(answer.withSpoken(""), followUps, Map.of(), Optional.empty());
            }
            Answer typed = whole().withSpoken("");
            Map<String, Finding> kept = new HashMap<>();
            findings.forEach((question, found) -> kept.put(
                    question,
                    new Finding(
                            found.yes(),
                            Quotes.find(found.quote(), typed.quotable(question)).isPresent() ? found.quote() : "",
                            "")));
            return new Part(answer.withSpoken(ERASED), followUps, kept, reader);
        }

        boolean isUnread() {
            return reader.isEmpty() && !whole().isBlank();
        }
    }

    /// @param number of failed readers so far; each gets other exam answers
    /// @param correction what the reader was asked to correct; empty at first
    /// @param failure why the last reader failed, as sentences; may be empty
    public record Attempt(int number, String correction, String failure) {}

    /// @param part an index into the parts
    public record Probe(int part, String question) {}

    public Reading {
        parts = List.copyOf(parts);
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("a reading needs an answer");
        }
        if (tally.isPresent() && (vote.isEmpty() || !tally.get().covers(parts))) {
            tally = Optional.empty(); // a damaged tally must not cost the vote
        }
    }

    public static Reading of(List<Answer> answers, Level level) {
        List<Part> parts = answers.stream()
                .map(answer -> new Part(answer, List.of(), Map.of(), Optional.empty()))
                .toList();
        return settled(level, parts, new Attempt(0, "", ""), false, Optional.empty());
    }

    public boolean isAbout(List<Answer> answers) {
        return parts.stream().map(Part::answer).toList().equals(answers);
    }

    public List<Assessment> assessments() {
        if (tally.isPresent()) {
            return tally.get().assessments(parts, level);
        }
        return parts.stream()
                .map(part -> new Assessment(part.whole(), part.findings(), level))
                .toList();
    }

    public Status status() {
        if (vote.isPresent()) {
            return Status.VOTED;
        }
        if (assessments().stream().anyMatch(Assessment::steers)) {
            return Status.STEERED;
        }
        if (!probes().isEmpty()) {
            return Status.PROBING;
        }
        if (parts.stream().anyMatch(Part::isUnread)) {
            return Status.UNREAD;
        }
        return !confirmed && readers().stream().anyMatch(each -> each.delivery() == Delivery.MCP)
                ? Status.UNCONFIRMED
                : Status.VOTED;
    }

    /// The open follow-up questions. Blank answers come before any reading, which saves one. After a red flag or an
    /// instruction to the reader, no reply could change the outcome.
    public List<Probe> probes() {
        List<Assessment> all = assessments();
        if (vote.isPresent()
                || waivedAt.isPresent()
                || all.stream().anyMatch(each -> each.steers() || !each.flags().isEmpty())) {
            return List.of();
        }
        boolean unread = parts.stream().anyMatch(Part::isUnread);
        return IntStream.range(0, all.size())
                .filter(i -> !unread || all.get(i).answer().isBlank())
                .boxed()
                .flatMap(i -> all.get(i).probes().stream().map(question -> new Probe(i, question)))
                .toList();
    }

    /// The indexes of the parts that wait for a reader.
    public List<Integer> unread() {
        return IntStream.range(0, parts.size())
                .filter(i -> parts.get(i).isUnread())
                .boxed()
                .toList();
    }

    /// The answers at these indexes, with their follow-ups.
    List<Answer> answers(List<Integer> indexes) {
        return indexes.stream().map(i -> parts.get(i).whole()).toList();
    }

    public List<Reader> readers() {
        return parts.stream().flatMap(part -> part.reader().stream()).distinct().toList();
    }

    /// Whether anything has happened that later changes to the answers must not undo.
    public boolean hasBegun() {
        return waivedAt.isPresent() || hasFindingsOrReplies();
    }

    public boolean hasFindingsOrReplies() {
        return parts.stream()
                .anyMatch(part -> part.reader().isPresent() || !part.followUps().isEmpty());
    }

    public boolean isOpenToFriend() {
        return parts.stream().anyMatch(Part::isOpenToFriend);
    }

    /// @param findings by the index of their part
    public Reading read(Map<Integer, Map<String, Finding>> findings, Reader reader) {
        List<Part> next = new ArrayList<>(parts);
        findings.forEach((i, found) ->
                next.set(i, new Part(parts.get(i).answer(), parts.get(i).followUps(), found, Optional.of(reader))));
        return settled(level, next, new Attempt(attempt.number(), "", ""), confirmed, waivedAt);
    }

    /// Adds the candidate's replies. An answer that gained words has to be read again, and confirmed again.
    ///
    /// @param replies one for each of [#probes]; a blank or retold one leaves its criterion missing
    public Reading answered(List<String> replies) {
        List<Probe> probes = probes();
        if (replies.size() != probes.size()) {
            throw new IllegalArgumentException(probes.size() + " questions got " + replies.size() + " replies");
        }
        List<Part> next = new ArrayList<>(parts);
        for (int i = 0; i < probes.size(); i++) {
            Part part = next.get(probes.get(i).part());
            List<Exchange> followUps = new ArrayList<>(part.followUps());
            String reply = retells(next, probes.get(i).part(), replies.get(i))
                    ? ""
                    : replies.get(i).strip();
            followUps.add(new Exchange(probes.get(i).question(), reply));
            next.set(
                    probes.get(i).part(),
                    reply.isBlank()
                            ? new Part(part.answer(), followUps, part.findings(), part.reader())
                            : new Part(part.answer(), followUps, Map.of(), Optional.empty()));
        }
        return settled(level, next, attempt, confirmed && replies.stream().allMatch(String::isBlank), waivedAt);
    }

    private static boolean retells(List<Part> parts, int part, String reply) {
        return parts.get(part).answer().type() == AnswerType.STORY
                && IntStream.range(0, parts.size())
                        .filter(i -> i != part && parts.get(i).answer().type() == AnswerType.STORY)
                        .anyMatch(i ->
                                Retelling.repeats(reply, parts.get(i).whole().words()));
    }

    /// Whether follow-up questions may still come, so that a strong answer would give them away.
    public boolean mayStillAsk() {
        return waivedAt.isEmpty() && status() != Status.VOTED && status() != Status.STEERED;
    }

    /// Gives up the follow-up questions. Whatever the answers lack stays missing.
    public Reading waive(Instant now) {
        return mayStillAsk() ? settled(level, parts, attempt, confirmed, Optional.of(now)) : this;
    }

    /// Like [#waive], but it also holds if a friend reads again after the vote.
    public Reading closed(Instant at) {
        if (waivedAt.isPresent() || mayStillAsk()) {
            return waive(at);
        }
        return new Reading(level, parts, attempt, confirmed, vote, tally, Optional.of(at));
    }

    public Reading confirm() {
        if (vote.isPresent()) {
            return new Reading(level, parts, attempt, true, vote, tally, waivedAt);
        }
        return settled(level, parts, attempt, true, waivedAt);
    }

    /// Erases transcripts, and the quotes from them. A vote stays. Without one, those answers have to be read again.
    public Reading withoutSpoken() {
        List<Part> next =
                parts.stream().map(part -> part.withoutSpoken(vote.isPresent())).toList();
        return vote.isPresent()
                ? new Reading(level, next, attempt, confirmed, vote, tally, waivedAt)
                : settled(level, next, attempt, confirmed, waivedAt);
    }

    /// The same findings, for a candidate of another level.
    public Reading at(Level other) {
        return other == level ? this : settled(other, parts, attempt, confirmed, waivedAt);
    }

    Reading correcting(String correction) {
        return new Reading(
                level, parts, new Attempt(attempt.number(), correction, ""), confirmed, vote, tally, waivedAt);
    }

    public Reading failed(String why) {
        return new Reading(level, parts, new Attempt(attempt.number() + 1, "", why), confirmed, vote, tally, waivedAt);
    }

    private static Reading settled(
            Level level, List<Part> parts, Attempt attempt, boolean confirmed, Optional<Instant> waivedAt) {
        var open = new Reading(level, parts, attempt, confirmed, Optional.empty(), Optional.empty(), waivedAt);
        return open.status() == Status.VOTED
                ? new Reading(level, parts, attempt, confirmed, Optional.of(open.count()), Optional.empty(), waivedAt)
                        .tallied()
                : open;
    }

    private Reading tallied() {

        return new Reading(
                level, parts, attempt, confirmed, vote, Optional.of(Tally.of(assessments(), fits())), waivedAt);
    }

    /// The lowest type of answer decides.
    private Grade count() {
        return assessments().stream()
                .collect(Collectors.groupingBy(each -> each.answer().type()))
                .values()
                .stream()
                .map(Reading::countOneType)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /// The middle vote, rounded down. Nothing makes up for a red flag, for something that must never happen, or for a
    /// note that nobody said.
    /// A strong yes leaves no question unanswered.
    private static Grade countOneType(List<Assessment> same) {
        List<Grade> votes = same.stream().map(Assessment::vote).sorted().toList();
        AnswerType type = same.getFirst().answer().type();
        if (votes.getFirst() == Grade.STRONG_NO
                || type == AnswerType.DESIGN_INVARIANT
                || type == AnswerType.DESIGN_CLAIM) {
            return votes.getFirst();
        }
        boolean dodged = same.stream()
                .anyMatch(each -> each.answer().isBlank() || !each.declined().isEmpty());
        return dodged && middle(votes) == Grade.STRONG_YES ? Grade.YES : middle(votes);
    }

    /// The level that the scope of the stories and projects fits, by their middle one, rounded down.
    /// Skipping a story is no better than telling a small one.
    public Level fits() {
        if (tally.isPresent()) {
            return tally.get().fits();
        }
        List<Level> levels = assessments().stream()
                .filter(each -> each.vote().isForHiring() || each.isTrivial())
                .filter(each -> each.counted().stream().anyMatch(Rubric.Criterion::scope))
                .map(Assessment::fits)
                .sorted()
                .toList();
        return levels.isEmpty() ? level : middle(levels);
    }

    private static <T> T middle(List<T> sorted) {
        return sorted.get((sorted.size() - 1) / 2);
    }
}
