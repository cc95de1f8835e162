package onsite.migrations.advice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.migrations.advice.Answer.Exchange;

/// What a model or a friend found in some answers, as it was stored.
///
/// @param tally how it got its vote; stored from format 227 on
/// @param waivedAt when the candidate gave up the follow-up questions
@JsonIgnoreProperties(ignoreUnknown = true)
public record Reading(
        Level level, List<Part> parts, Optional<Grade> vote, Optional<Tally> tally, Optional<Instant> waivedAt) {
    private static final String VALUE = "value-";

    /// @param followUps what the candidate was asked after the round
    public record Part(
            Answer answer, List<Exchange> followUps, Map<String, Finding> findings, Optional<Reader> reader) {
        /// The answer with its follow-ups.
        public Answer whole() {
            List<Exchange> all = Stream.concat(answer.conversation().stream(), followUps.stream())
                    .toList();
            return new Answer(
                    answer.type(),
                    answer.title(),
                    answer.context(),
                    answer.notes(),
                    all,
                    answer.spoken(),
                    answer.code());
        }

        /// In format 226, a reader wasn't asked about the stakes of a story or a project.
        private boolean lacksStakes() {
            return findings.containsKey("org") && !findings.containsKey("stakes");
        }
    }

    /// @param why the reader's remark; may be empty
    public record Finding(boolean yes, String quote, String why) {}

    public record Reader(String delivery, String name) {}

    /// @param rubrics by type of answer
    /// @param votes one for each part
    public record Tally(Map<String, Rubric> rubrics, List<Grade> votes, Level fits) {}

    public Reading {
        List<Part> all = parts;
        tally = tally.filter(it -> vote.isPresent()
                && it.votes().size() == all.size()
                && all.stream()
                        .allMatch(part -> it.rubrics().containsKey(part.answer().type())));
    }

    List<Assessment> assessments() {
        return IntStream.range(0, parts.size()).mapToObj(this::assessment).toList();
    }

    private Assessment assessment(int index) {
        Part part = parts.get(index);
        String type = part.answer().type();
        Rubric rubric = tally.map(it -> it.rubrics().get(type))
                .orElseGet(() -> Rubric.of(part.lacksStakes() ? type + "-226" : type));
        return new Assessment(
                part.whole(),
                part.findings(),
                level,
                rubric,
                tally.map(it -> it.votes().get(index)));
    }

    /// The level that the stories and projects fit, if it's below the candidate's.
    public Optional<Level> lowerLevel() {
        List<Level> levels = assessments().stream()
                .filter(each -> each.vote().isForHiring() || each.isTrivial())
                .filter(each -> each.counted().stream().anyMatch(Rubric.Criterion::scope))
                .map(Assessment::fits)
                .sorted()
                .toList();
        return tally.map(Tally::fits)
                .or(() ->
                        levels.stream().skip(Math.max(0, levels.size() - 1) / 2).findFirst())
                .filter(fits -> fits != level && vote.isPresent());
    }

    /// Findings that lack the stakes and got no vote had to be read again.
    public boolean hasFindingsOrReplies() {
        return parts.stream()
                .anyMatch(part -> !part.followUps().isEmpty()
                        || (part.reader().isPresent() && (vote.isPresent() || !part.lacksStakes())));
    }

    public Optional<Reader> reader() {
        return parts.stream().flatMap(part -> part.reader().stream()).findFirst();
    }

    /// The values that a story was found to show. The story's text is line 2, after the question.
    Map<String, Integer> confirmed() {
        Map<String, Integer> lines = new TreeMap<>();
        Assessment story = assessment(0);
        if (vote.isPresent() && !story.steers() && story.vote().isForHiring()) {
            story.findings().forEach((question, found) -> {
                if (found.yes() && question.startsWith(VALUE)) {
                    lines.put(question.substring(VALUE.length()), 2);
                }
            });
        }
        return lines;
    }

    /// Identifies the words that it's about, without the follow-ups.
    String digest() {
        String words = parts.stream()
                .flatMap(part -> part.answer().words().stream())
                .map(text -> text + "\n")
                .collect(Collectors.joining());
        return UUID.nameUUIDFromBytes(words.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
