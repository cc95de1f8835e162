package onsite.app.interview.mock;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        HiringDecision result = decision;
        for (var story : roundsByStory().entrySet()) {
            String opening = HumanFormat.truncate(story.getKey(), OPENING_MAX).replaceFirst("\\s+\\S*…$", "…");
            result = LoopDecision.withStory(result, opening, story.getValue());
        }
        return result;
    }

    /// The numbers of the rounds that heard each story, by the words of its first telling.
    private Map<String, List<Integer>> roundsByStory() {
        Map<String, List<Integer>> told = new LinkedHashMap<>();
        for (RoundState round : rounds) {
            for (RoundExerciseState item : round.items()) {
                Optional<String> story = story(round, item);
                if (story.isPresent()) {
                    note(story.get(), round.plan().number(), told);
                }
            }
        }
        return told;
    }

    private static void note(String story, int round, Map<String, List<Integer>> told) {
        for (var earlier : told.entrySet()) {
            if (Retelling.repeats(story, List.of(earlier.getKey()))) {
                earlier.getValue().add(round);
                return;
            }
        }
        told.put(story, new ArrayList<>(List.of(round)));
    }

    /// The longest message about a question that asks for a story, whether typed, spoken or added after the round.
    private Optional<String> story(RoundState round, RoundExerciseState item) {
        return mock.question(item)
                .filter(question -> round.plan().rubrics() && Story.isAskedFor(question))
                .flatMap(question ->
                        messages(round, item, question.name()).stream().max(Comparator.comparingInt(String::length)));
    }

    private List<String> messages(RoundState round, RoundExerciseState item, String question) {
        List<String> messages = new ArrayList<>();
        messages.add(item.notes());
        item.answers().forEach(answer -> messages.add(answer.text()));
        mock.sessions().scores().reading(round).stream()
                .flatMap(reading -> reading.parts().stream())
                .filter(part -> part.answer().title().startsWith(question))
                .forEach(part -> messages.addAll(part.whole().words()));
        return messages;
    }
}
