package onsite.runner.language;

import java.util.function.Function;
import onsite.exercise.Language;
import onsite.runner.cpp.StdioCpp;

/// The languages of programs that read standard input and write standard output.
public final class StdioLanguages {
    private final Function<Language, StdioLanguage> alone;
    private final Function<Language, StdioLanguage> networked;
    private final StdioLanguage c;
    private final StdioLanguage cpp;

    public StdioLanguages(
            LanguageHost host, Function<Language, StdioLanguage> alone, Function<Language, StdioLanguage> networked) {
        this.alone = alone;
        this.networked = networked;
        this.c = new StdioCpp(StdioCpp.Dialect.C, host.compiler(), host.libraries());
        this.cpp = new StdioCpp(StdioCpp.Dialect.CPP, host.compiler(), host.libraries());
    }

    public StdioLanguage of(Language language) {
        return alone.apply(language);
    }

    /// For programs that will have a private network. Only these may import Go's networking packages.
    public StdioLanguage networked(Language language) {
        return networked.apply(language);
    }

    /// For validators only: no submission is judged in it.
    public StdioLanguage c() {
        return c;
    }

    /// For validators only: no submission is judged in it.
    public StdioLanguage cpp() {
        return cpp;
    }
}
