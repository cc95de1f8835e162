package onsite.app.admin.setup;

import java.net.URI;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.KebabCaseEnum;

/// A choice under "Provider" in Setup.
public enum Provider implements KebabCaseEnum {
    OPENAI("OpenAI", "https://api.openai.com/v1"),
    ANTHROPIC("Anthropic", "https://api.anthropic.com/v1"),
    GEMINI("Gemini", "https://generativelanguage.googleapis.com/v1beta/openai"),
    OPENROUTER("OpenRouter", "https://openrouter.ai/api/v1"),
    OTHER("Another server", "");

    private final String label;
    private final String address;

    Provider(String label, String address) {
        this.label = label;
        this.address = address;
    }

    public String label() {
        return label;
    }

    /// Empty if the candidate has to enter it.
    Optional<URI> address() {
        return address.isEmpty() ? Optional.empty() : Optional.of(URI.create(address));
    }

    static Provider at(URI address) {
        return Stream.of(values())
                .filter(each -> each.address().equals(Optional.of(address)))
                .findFirst()
                .orElse(OTHER);
    }
}
