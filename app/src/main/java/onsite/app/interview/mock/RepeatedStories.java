package onsite.app.interview.mock;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.career.story.Story;
import onsite.coach.mock.HiringDecision;
import onsite.coach.mock.LoopDecision;
import onsite.exercise.text.HumanFormat;
import onsite.rubrics.Retelling;

/// Finds the stories that a loop's interviewers heard more than once, as they would when they compare notes.
record RepeatedStories(MockUserContext mock, List<RoundState> rounds) {
    private static final int OPENING_MAX = 60;

    HiringDecision applyTo(HiringDecision decision) {
        Map<String, List<Integer>> roundsByStory = new LinkedHashMap<>();
        for (RoundState round : rounds) {
            round.items().stream().flatMap(item -> story(round, item).stream()).forEach(story -> {
                roundsByStory.keySet().stream()
                        .filter(first -> Retelling.repeats(story, List.of(first)))
                        .findFirst()
                        .map(roundsByStory::get)
                        .ifPresentOrElse(
                                told -> told.add(round.plan().number()),
                                () -> roundsByStory.put(
                                        story,
                                        new ArrayList<>(List.of(round.plan().number()))));
            });
        }
        HiringDecision result = decision;
        for (var story : roundsByStory.entrySet()) {
            String opening = HumanFormat.truncate(story.getKey(), OPENING_MAX).replaceFirst("\\s+\\S*…$", "…");
            result = LoopDecision.withStory(result, opening, story.getValue());
        }
        return result;
    }

    /// The longest message about a question that asks for a story, whether typed, spoken or added after the round.
    private Optional<String> story(RoundState round, RoundExerciseState item) {
        return mock.question(item)
                .filter(question -> round.plan().rubrics() && Story.isAskedFor(question))
                .flatMap(question -> Stream.of(
                                Stream.of(item.notes()),
                                item.answers().stream().map(RoundExerciseState.Asked::text),
                                mock.sessions().scores().reading(round).stream()
                                        .flatMap(reading -> reading.parts().stream())
                                        .filter(part -> part.answer().title().startsWith(question.name()))
                                        .flatMap(part -> part.whole().words().stream()))
                        .flatMap(messages -> messages)
                        .max(Comparator.comparingInt(String::length)));
    }
}
