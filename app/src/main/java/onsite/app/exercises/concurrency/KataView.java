package onsite.app.exercises.concurrency;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.html.StatementSection;
import onsite.app.platform.registry.Lesson;
import onsite.concurrency.Kata;

/// The view model of a kata in the editor, in one language.
///
/// @param lesson about threads; empty during a mock round
public record KataView(
        Kata kata, List<StatementSection> statement, Optional<KataQuestion> question, Optional<Lesson> lesson) {
    public String language() {
        return kata.language().id();
    }
}
