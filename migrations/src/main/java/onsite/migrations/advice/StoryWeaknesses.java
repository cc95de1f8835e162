package onsite.migrations.advice;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import onsite.career.story.QuantifiedResultDetector;
import onsite.career.story.TextSpan;
import onsite.career.story.VaguePronounDetector;
import onsite.exercise.interview.Level;
import onsite.exercise.text.HumanFormat;
import onsite.migrations.advice.Rubric.Criterion;
import onsite.migrations.advice.Weakness.Scene;
import onsite.migrations.advice.Weakness.Weight;

/// Finds the weaknesses of a story or a project that take no reader.
///
/// @param timeline of its question
public record StoryWeaknesses(Answer story, Timeline timeline) {
    private static final int WORDS_PER_MINUTE = 140;

    /// Speech without punctuation is one long sentence.
    private static final int PASSAGE_WORDS_MAX = 40;

    /// @param prompted whether it came after the first telling
    private record Passage(String text, boolean prompted) {}

    private Scene telling() {
        return Scene.of(timeline.messagesAmong(story.words()).findFirst());
    }

    /// What can be counted in a story.
    ///
    /// @param judged whether a reader has voted on it, whose findings replace the guesses from its wording
    public List<Weakness> counted(boolean judged) {
        String first = story.conversation().stream()
                .limit(story.firstFollowUp())
                .map(Answer.Exchange::candidate)
                .filter(text -> !text.isBlank())
                .collect(Collectors.joining(" "));
        if (!story.type().equals("story") || telling().moment().isEmpty() || first.isBlank()) {
            return List.of();
        }
        return (judged ? Stream.of(length(first)) : Stream.of(length(first), we(first), noNumber()))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Weakness> length(String first) {
        int words = first.strip().split("\\s+").length;
        long seconds = Math.round(60.0 * words / WORDS_PER_MINUTE);
        String takes = "Your first answer takes about " + about(seconds) + " to say";
        String counted = "It has " + HumanFormat.count(words, "word") + ". Two minutes are about 280.";
        if (seconds > 135) {
            return Optional.of(new Weakness(
                    "concision",
                    seconds > 180 ? Weight.MAJOR : Weight.MINOR,
                    takes,
                    counted,
                    "Give the background in two or three sentences, spend most of the time on what you did, and stop after the result. They'll ask for the details that they want.",
                    telling()));
        }
        if (seconds < 30) {
            return Optional.of(new Weakness(
                    "first-telling",
                    Weight.MAJOR,
                    takes,
                    counted,
                    "Tell the whole story in one go: what was at stake, what you did and why, and how it ended.",
                    telling()));
        }
        return Optional.empty();
    }

    private static String about(long exactSeconds) {
        long seconds = Math.max(5, Math.round(exactSeconds / 5.0) * 5);
        String rest = seconds % 60 == 0 ? "" : " " + seconds % 60 + " seconds";
        return seconds < 60 ? seconds + " seconds" : HumanFormat.count(seconds / 60, "minute") + rest;
    }

    private Optional<Weakness> we(String first) {
        List<TextSpan> found = VaguePronounDetector.in(first);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        List<Excerpt> excerpts = found.stream()
                .limit(2)
                .map(span -> Stream.of(first.substring(span.start()).split("\\s+"))
                        .limit(3)
                        .collect(Collectors.joining(" ")))
                .flatMap(words -> Quotes.find(words, List.of(first)).stream())
                .toList();
        return Optional.of(new Weakness(
                "own-part",
                Weight.MAJOR,
                "You said “we” where the interviewer needs to hear “I”",
                "",
                "Wherever you did the work yourself, say “I”. Where a colleague did, say so, and add what your part was.",
                new Scene(telling().moment(), excerpts)));
    }

    private Optional<Weakness> noNumber() {
        if (story.words().stream().anyMatch(QuantifiedResultDetector::areIn)) {
            return Optional.empty();
        }
        return Optional.of(new Weakness(
                "result",
                Weight.MAJOR,
                "Onsite found no number in your story",
                "",
                "Say how many, how much or how fast, before and after. A rough number is fine, as long as it's true.",
                telling()));
    }

    /// What the candidate found when they went through it themselves.
    ///
    /// @param marks the indexes of passages, by criterion. An empty list means that they didn't say it
    public List<Weakness> marked(JsonNode marks, Level level) {
        List<Passage> passages = passages();
        List<Weakness> all = new ArrayList<>();
        List<Criterion> late = new ArrayList<>();
        List<Excerpt> excerpts = new ArrayList<>();
        for (Criterion criterion : Rubric.of(story.type()).criteria()) {
            if (!criterion.countsAt(level) || !marks.has(criterion.id())) {
                continue;
            }
            List<Passage> chosen = marks.path(criterion.id())
                    .valueStream()
                    .map(JsonNode::asInt)
                    .filter(index -> index >= 0 && index < passages.size())
                    .sorted()
                    .map(passages::get)
                    .toList();
            if (marks.path(criterion.id()).isEmpty()) {
                all.add(new Weakness(
                        ReadingWeaknesses.habit(story, criterion),
                        criterion.isNeededAt(level) ? Weight.MAJOR : Weight.MINOR,
                        "You marked nothing for “" + criterion.probe() + "”",
                        story.fill(criterion.missed(), criterion),
                        telling()));
            } else if (!chosen.isEmpty() && chosen.stream().allMatch(Passage::prompted)) {
                late.add(criterion);
                excerpts.add(
                        new Excerpt(Timeline.Kind.CANDIDATE, chosen.getFirst().text()));
            }
        }
        if (!late.isEmpty()) {
            all.add(ReadingWeaknesses.lateParts(late, level, telling(), excerpts.stream()));
        }
        return all;
    }

    /// Those of a recording came last, and never count as prompted, so they're left out.
    private List<Passage> passages() {
        List<Passage> all = new ArrayList<>();
        for (int i = 0; i < story.conversation().size(); i++) {
            boolean prompted = i >= story.firstFollowUp();
            for (String sentence :
                    Quotes.sentences(List.of(story.conversation().get(i).candidate()))) {
                Stream.of(sentence.split("\\s+"))
                        .gather(Gatherers.windowFixed(PASSAGE_WORDS_MAX))
                        .forEach(words -> all.add(new Passage(String.join(" ", words), prompted)));
            }
        }
        return all;
    }
}
