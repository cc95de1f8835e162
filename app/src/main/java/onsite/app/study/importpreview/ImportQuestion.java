package onsite.app.study.importpreview;

import java.util.List;
import java.util.Optional;

/// Something about an input that the user can decide.
///
/// @param key names it in a form and on the command line, such as `line 4`
/// @param answer the id of a choice: the user's, or else how Onsite read it; empty while it's open
public record ImportQuestion(String key, String text, List<Choice> choices, Optional<String> answer) {
    public record Choice(String id, String label) {}

    public ImportQuestion {
        choices = List.copyOf(choices);
    }

    public Optional<Choice> chosen() {
        return choices.stream()
                .filter(choice -> answer.equals(Optional.of(choice.id())))
                .findFirst();
    }
}
