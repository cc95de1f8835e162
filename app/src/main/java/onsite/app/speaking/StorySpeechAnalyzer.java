package onsite.app.speaking;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.speaking.SpeechFeedback.Tone;
import onsite.career.story.Story;
import onsite.career.story.StorySection;
import onsite.listening.hearing.Utterance;
import onsite.listening.models.Embedder;

/// Checks an answer's length, and whether a story reached its result.
///
/// @param embedder without it, matching the written result relies on shared words
record StorySpeechAnalyzer(AlignedTranscript heard, RecordedSession.Part part, Optional<Embedder> embedder) {
    private static final long SHORTEST = 45_000;
    private static final long LONGEST = 210_000;
    private static final double ALIKE = 0.45;
    private static final Pattern SENTENCES = Pattern.compile("(?<=[.?!])\\s+|\\R+");
    private static final Pattern STEM = Pattern.compile(
            "\\b(?!that|this|with|were|have|they|from|then|them|when|what|ther|thei|abou|afte)[a-z]{4}|\\d+");

    List<SpeechFeedback> findings() {
        List<Utterance> said = heard.sentences(part);
        List<SpeechFeedback> findings = new ArrayList<>();
        if (!said.isEmpty()) {
            findings.add(
                    length(said.getFirst().time().from(), said.getLast().time().to()));
            if (part.type() == RecordedSession.Type.STORY) {
                findings.add(result(said));
            }
        }
        return findings;
    }

    /// In a round, the answers to follow-up questions come after the story, so it may be shorter.
    private SpeechFeedback length(long from, long to) {
        long length = to - from;
        boolean story = part.type() == RecordedSession.Type.STORY && heard.covers(part.times());
        boolean brief = story && length < SHORTEST;
        boolean wordy = story && length > LONGEST && heard.occasion().isRehearsal();
        String advice = brief
                ? " A story usually takes two to three minutes. Say more about what you did."
                : wordy ? " Aim for two to three minutes, and leave the details for follow-up questions." : "";
        return new SpeechFeedback(
                Optional.of(from),
                brief ? "Your story was short" : wordy ? "Your story ran long" : "You began your answer",
                "It took " + SpeechFeedback.clock(length) + " from your first word to your last." + advice,
                SpeechFeedback.clock(length),
                brief || wordy ? Tone.LATE : Tone.PLAIN);
    }

    private SpeechFeedback result(List<Utterance> said) {
        String written = part.story()
                .map(story -> story.part(StorySection.RESULT).strip())
                .orElse("");
        // The result's words also occur in the situation, which comes first.
        List<Utterance> later = said.subList(Math.min(said.size() / 2, 5), said.size());
        Optional<Utterance> told = part.story()
                .flatMap(story -> later.stream()
                        .filter(each -> isResult(each.text(), story))
                        .findFirst());
        if (told.isPresent()) {
            return SpeechFeedback.quoting(
                            told.get(),
                            "You got to the result",
                            "That's close to the result you wrote down.",
                            "said",
                            Tone.GOOD)
                    .marked("Result");
        }
        String yours = written.isEmpty() ? "" : " You wrote: " + SpeechFeedback.quote(written);
        return later.stream()
                .filter(each -> SentenceClassifier.isOutcome(each.text()))
                .reduce((_, last) -> last)
                .map(each -> SpeechFeedback.quoting(
                                each, "This sounds like your result", yours.strip(), "said", Tone.PLAIN)
                        .marked("Result"))
                .orElseGet(() -> heard.missing(
                        part,
                        "Onsite heard no result",
                        "You ended with "
                                + SpeechFeedback.quote(said.getLast().text())
                                + (yours.isEmpty()
                                        ? " Finish with what changed, and a number if you have one."
                                        : yours)));
    }

    /// Whether a sentence is more similar to the written result than to the rest of the story.
    private boolean isResult(String sentence, Story story) {
        List<String> result = sentences(story.part(StorySection.RESULT)).toList();
        List<String> rest = Stream.of(StorySection.SITUATION, StorySection.TASK, StorySection.ACTION)
                .map(story::part)
                .flatMap(StorySpeechAnalyzer::sentences)
                .toList();
        Set<String> elsewhere = stems(String.join(" ", rest));
        Set<String> spoken = stems(sentence);
        for (String each : result) {
            List<String> own = stems(each).stream()
                    .filter(stem -> !elsewhere.contains(stem))
                    .toList();
            long shared = own.stream().filter(spoken::contains).count();
            if (shared >= 2 && 2 * shared >= own.size()) {
                return true;
            }
        }
        return embedder.filter(model ->
                        closest(model, sentence, result) > Math.max(ALIKE, closest(model, sentence, rest) + 0.1))
                .isPresent();
    }

    private static double closest(Embedder model, String sentence, List<String> others) {
        return others.stream()
                .mapToDouble(other -> model.similarity(sentence, other))
                .max()
                .orElse(0);
    }

    private static Stream<String> sentences(String text) {
        return SENTENCES.splitAsStream(text).filter(each -> !each.isBlank());
    }

    private static Set<String> stems(String text) {
        return STEM.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }
}
