package onsite.app.exercises.concurrency;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.web.StatementSection;
import onsite.concurrency.Kata;

/// The view model of a kata in the editor, in one language.
public record KataView(Kata kata, List<StatementSection> statement, Optional<KataQuestion> question) {
    public String language() {
        return kata.language().id();
    }
}
