package onsite.judge.source;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.exercise.BannedTechnique;
import onsite.exercise.Language;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.runner.language.LanguageRegistry;
import onsite.runner.language.SourceSyntax;

/// Finds where code uses what a [BannedTechnique] forbids. When in doubt, it reports nothing: rejecting honest code is
/// worse than missing a workaround.
public final class BannedCodeScanner {
    /// A call of the submission's own method isn't a call of the library.
    private static final String FOREIGN_DOT = "(?<!self|this)\\.";

    /// `sum(`, but not `checksum(` or `x.sum(`.
    private static final String NAME = "(?<![\\w.])";

    private static final String ARGUMENT = "(?:[^(),\\n]|\\([^()\\n]*\\))*+";

    private static final String PLUS = "\\+[+=]?|-(?!>)[-=]?";
    private static final String ADDS = "\\b(?:Integer|Long|Double)(?:\\.|::)sum\\b|\\b(?:add|subtract|negate|increment"
            + "|decrement)Exact\\b|\\.sum\\(\\)|\\b(?:addAndGet|getAndAdd)\\b"
            + "|\\b(?:operator|int)\\.(?:i?add|i?sub|neg)\\b|__[ri]?(?:add|sub)__"
            + "|\\bfsum\\b|\\b(?:bits|atomic)\\.(?:Add|Sub)\\w*|\\bBig(?:Integer|Decimal)\\b"
            + "|\\bbig\\.\\w+|\\blen\\(range\\b";

    /// Matches harmless uses of `+` and `-`: signs of constants, constant expressions, and loop counters.
    private static final Pattern HARMLESS_SIGNS =
            Pattern.compile("(?:[=(,<>\\[&|^*:?]|\\b(?:return|else|if|and|or))\\s*-(?=\\s*\\(?\\d)"
                    + "|\\b\\d\\w*\\s*\\)*\\s*[-+](?=\\s*\\d)"
                    + "|\\bfor\\s*\\(?\\s*(?:(?:int|let|var)\\s+)?(\\w+)\\s*:?=\\s*\\d+\\s*;"
                    + "\\s*\\1\\s*[<>]=?\\s*(?:\\d+|[\\w.]*[A-Z]\\w*)\\s*;"
                    + "\\s*(?:\\1\\s*(?:\\+\\+|--|[-+]=)|(?:\\+\\+|--)\\s*\\1)");

    /// Halving an index isn't division by an element.
    private static final String DIVIDES =
            "//?=?(?![/=])(?!\\s*\\d)|\\b(?:floorDiv|divideExact|divideUnsigned|modInverse)\\b"
                    + "|\\boperator\\.(?:floordiv|truediv)\\b|__r?(?:floor|true)div__"
                    + "|\\bFraction(?=\\()|\\bbig\\.NewRat\\b|\\.(?:divide|Div|Quo)\\(|\\*\\*\\s*\\(?-1\\b";

    /// Squaring with `** 2` is only a multiplication.
    private static final String POWERS = "\\b(?:(?:Strict)?Math|math)\\.[pP]ow\\b|(?<=[\\w)] ?)\\*\\*(?!=?\\s*\\d)";

    /// Matches reflective calls, which could reach any function. No solution to these problems needs one.
    private static final String CALLS_BY_NAME = NAME
            + "(?<!def )(?:getattr|eval|exec|__import__)\\(|\\bmethodcaller\\(|\\b__getattribute__\\b"
            + "|\\.get(?:Declared)?Methods?\\(|\\bMethodHandles\\b|\\.MethodByName\\(";

    private final Language language;
    private final Signature signature;
    private final SourceText source;

    /// @param line 1-based
    /// @param code the offending source text
    public record Use(int line, String code) {}

    public BannedCodeScanner(Submission submission, Signature signature) {
        this.signature = signature;
        this.language = submission.language();
        this.source = SourceText.of(submission);
    }

    /// Finds the first violation. For [BannedTechnique#EXTRA_MEMORY], that's only the first allocation of something
    /// growable.
    public Optional<Use> find(BannedTechnique ban) {
        boolean bansCalls = ban != BannedTechnique.EXTRA_MEMORY
                && ban != BannedTechnique.CHANGING_INPUT
                && language != Language.CPP;
        return named(ban).or(() -> ofThisLanguage(ban)).or(() -> bansCalls ? first(CALLS_BY_NAME) : Optional.empty());
    }

    /// Ignores calls of the code's own functions.
    private Optional<Use> ofThisLanguage(BannedTechnique ban) {
        return Optional.ofNullable(
                        LanguageRegistry.of(language).syntax().banned().get(ban))
                .stream()
                .flatMap(pattern ->
                        Pattern.compile(pattern).matcher(source.bare()).results())
                .map(found -> use(source.bare(), found))
                .filter(use ->
                        source.functions().stream().noneMatch(own -> own.name().equals(use.code())))
                .findFirst();
    }

    private Optional<Use> named(BannedTechnique ban) {
        return switch (ban) {
            case ADDITION ->
                first(
                        SourceSyntax.blanked(HARMLESS_SIGNS, source.bare()),
                        PLUS + "|" + ADDS + builtIn("sum") + imported("add"));
            case DIVISION -> first(DIVIDES + builtIn("divmod") + imported("floordiv"));
            case LIBRARY_SORT -> sort();
            case LIBRARY_BIT_COUNT ->
                first("\\b(?:Long|Integer)(?:\\.|::)bitCount\\b|\\bOnesCount\\w*|\\.cardinality\\("
                        + ("|" + FOREIGN_DOT + "(?:bitCount\\(\\)|bit_count\\b)")
                        + (language == Language.PYTHON ? "|" + FOREIGN_DOT + "count\\(" : ""));
            case LIBRARY_SQUARE_ROOT -> squareRoot();
            case LIBRARY_POWER -> power();
            // In C++, ** is a pointer to a pointer.
            case POWER_FUNCTION -> language == Language.CPP ? Optional.empty() : first(POWERS + builtIn("pow"));
            case CHANGING_INPUT -> changedInput();
            case EXTRA_MEMORY -> Optional.empty();
        };
    }

    private Optional<Use> squareRoot() {
        return switch (language) {
            case JAVA -> ofBigIntegers("\\.sqrt(?:AndRemainder)?\\(\\)|\\bBigInteger::sqrt\\b");
            case PYTHON -> first(isOwn("isqrt") ? "\\bmath\\.isqrt\\b" : "(?<!import )\\bisqrt\\b(?!\\s*=)");
            case GO -> source.bare().contains("Float") ? Optional.empty() : ofBigIntegers("(?<!math)\\.Sqrt\\(");
            default -> Optional.empty();
        };
    }

    private Optional<Use> power() {
        return switch (language) {
            case JAVA -> ofBigIntegers(FOREIGN_DOT + "modPow\\b");
            case PYTHON -> isOwn("pow") ? Optional.empty() : first(NAME + "pow\\((?=\\*|(?:" + ARGUMENT + ",){2})");
            case GO -> ofBigIntegers("(?<!math)\\.Exp\\(");
            default -> Optional.empty();
        };
    }

    private Optional<Use> ofBigIntegers(String pattern) {
        return first("\\bBigInteger\\b|\\bbig\\.").flatMap(_ -> first(pattern));
    }

    private Optional<Use> sort() {
        return switch (language) {
            case JAVA ->
                first("\\b(?:Arrays|Collections)\\.(?:sort|parallelSort)\\b|\\.sorted\\("
                        + (isOwn("sort") ? "" : "|\\.sort\\("));
            case PYTHON -> first(FOREIGN_DOT + "sort\\(" + builtIn("sorted"));
            case GO -> first("\\bsort\\.(?:Ints|Slice|SliceStable|Sort|Stable)\\(|\\bslices\\.Sort\\w*");
            default -> Optional.empty();
        };
    }

    /// Finds a write to the entry method's first parameter, unless the code reassigns that name.
    private Optional<Use> changedInput() {
        Optional<String> name = source.functions().stream()
                .filter(function -> isEntry(function.name()))
                .flatMap(function -> function.parameters().stream().limit(1))
                .filter(each -> each.matches("\\w+"))
                .filter(each -> first(NAME + each + "\\s*:?=[^=]").isEmpty())
                .findFirst();
        if (name.isEmpty()) {
            return Optional.empty();
        }
        String input = NAME + name.get();
        String element = input + "\\[(?:[^\\[\\]\\n]|\\[[^\\[\\]\\n]*])*]";
        return first(element
                + "(?=\\s*(?:[-+*^|]?=(?!=)|\\+\\+|--))|"
                + ("(?<=(?<![\\w\\])])\\[)" + element + "(?=\\s*,[^;\\n]*]\\s*=(?!=))|") // [a[i], a[j]] = …
                + (language == Language.CPP
                        ? "\\b(?:swap|\\w*sort|nth_element)\\((?=(?:[^;]*, *)?" + input + "(?:\\[|\\.begin|\\)))|"
                        : "")
                + input
                + "\\.sort\\(|\\b(?:Arrays\\.sort|sort\\.Ints)\\((?="
                + input
                + "\\))");
    }

    private boolean isEntry(String name) {
        return signature instanceof Signature.Function function
                && name.replace("_", "").equalsIgnoreCase(function.method().name());
    }

    /// A regex alternative that matches a call of a Python built-in, unless the code defines that name itself.
    private String builtIn(String name) {
        return language == Language.PYTHON && !isOwn(name) ? "|" + NAME + name + "\\(" : "";
    }

    private String imported(String name) {
        return first("\\bfrom\\s+operator\\s+import\\b").isPresent() ? builtIn(name) : "";
    }

    private boolean isOwn(String name) {
        return source.functions().stream().anyMatch(function -> function.name().equals(name))
                || first(NAME + name + "\\s*=\\s*lambda\\b").isPresent();
    }

    private Optional<Use> first(String pattern) {
        return first(source.bare(), pattern);
    }

    private static Optional<Use> first(String code, String pattern) {
        return Pattern.compile(pattern).matcher(code).results().findFirst().map(found -> use(code, found));
    }

    private static Use use(String code, MatchResult found) {
        long before =
                code.substring(0, found.start()).chars().filter(c -> c == '\n').count();
        return new Use(
                (int) before + 1, found.group().replaceAll("^\\.|\\(\\)?$", "").strip());
    }
}
