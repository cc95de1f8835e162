package onsite.app.mock;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.practice.ExerciseRegistry;
import onsite.app.practice.LazyContent;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundState;
import onsite.app.web.Markdown;
import onsite.catalog.snapshot.Content;
import onsite.incident.drill.Drill;
import onsite.incident.drill.DrillCatalog;

/// Builds the interviewer's script, which a friend needs to conduct an incident drill.
final class DrillScripts {

    private final LazyContent<DrillCatalog> drills = new LazyContent<>(content -> DrillCatalog.read(content.root()));

    /// Empty unless the item is a drill.
    Optional<InterviewerView.Script> of(Content content, RoundState round, RoundItem item) {
        return Optional.of(item.plan().exercise())
                .filter(id -> id.is(ExerciseRegistry.DRILL))
                .map(id -> drills.of(content).drills().get(id.slug()))
                .map(drill -> script(drill, round, item));
    }

    private static InterviewerView.Script script(Drill drill, RoundState round, RoundItem item) {
        return new InterviewerView.Script(
                item.index(),
                "Incident",
                drill.name(),
                item.index() == round.item(),
                Markdown.render("A colleague wrote: “" + drill.handover().strip() + "”\n\n" + drill.question()),
                "",
                Stream.concat(
                                drill.signals().stream()
                                        .map(it -> answer(it.asks().getFirst(), it.says())),
                                drill.remedies().stream()
                                        .map(it -> answer("I'd " + it.action().words() + ".", it.says())))
                        .toList(),
                List.of(),
                List.of(),
                drill.followUps().stream()
                        .map(it -> answer(it.asks(), String.join(" ", it.touches())))
                        .toList(),
                List.of(drill.cause().says()),
                Optional.empty(),
                item.notes(),
                item.said().stream().map(RoundItem.Said::text).toList());
    }

    private static InterviewerView.Answer answer(String question, String answer) {
        return new InterviewerView.Answer(question, Markdown.render(answer), false);
    }
}
