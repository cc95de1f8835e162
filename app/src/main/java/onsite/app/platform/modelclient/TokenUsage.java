package onsite.app.platform.modelclient;

import java.util.Locale;
import onsite.app.platform.store.Journal;
import onsite.exercise.text.HumanFormat;

/// What a language model's server reported for some requests. A count is 0 if the server doesn't say.
///
/// @param cached the part of `prompt` that the server didn't have to read again
/// @param reply includes the model's thoughts
public record TokenUsage(long requests, long prompt, long cached, long reply) {

    public static final TokenUsage NONE = new TokenUsage(0, 0, 0, 0);

    public long tokens() {
        return prompt + reply;
    }

    /// Such as `12 requests, 31,400 tokens (80% cached)`.
    public String words() {
        String counted = HumanFormat.count(requests, "request");
        if (tokens() == 0) {
            return counted;
        }
        return counted + ", " + String.format(Locale.ROOT, "%,d tokens", tokens())
                + (cached == 0 ? "" : " (" + 100 * cached / tokens() + "% cached)");
    }

    /// @param subject such as `round/ID`
    public static TokenUsage of(Journal journal, String subject) {
        return subject.isEmpty() ? NONE : new LanguageModelStore(journal.store()).usage(journal.person(), subject);
    }
}
