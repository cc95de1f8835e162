package onsite.app.study.historyimport;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.study.historyimport.Mention.Origin;
import onsite.app.study.historyimport.NearestTitles.Closeness;
import onsite.app.study.historyimport.ProblemIndex.Entry;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.app.study.importpreview.ImportQuestion.Choice;

/// Decides which problem a mention means, from its number, its title, and the functions in its code. If they disagree,
/// or only hint at a problem, it asks.
final class ProblemMatcher {
    /// leetcode-export and leetcode-sync write internal ids, which differ above this: 704 is `0792-binary-search`.
    private static final int SAME_ID_MAX = 690;

    /// So many numbers that fit their titles show that a list uses LeetCode's.
    private static final int AGREEING_MIN = 5;

    private static final int CANDIDATES_MAX = 4;
    private static final Pattern LINK_TEXT = Pattern.compile("\\[([^\\[\\]]++)]\\([^()]*/problems/");
    private static final String TOO_MANY = "the list has too many titles that Onsite doesn't know; import it in parts";
    static final Choice OTHER = new Choice("other", "Add it as a problem from another site");

    private final ProblemIndex index;
    private final ImportAnswers answers;
    private final Findings findings;

    /// How many numbers fit the titles or the code beside them, and how many don't.
    private int agreeing;

    private int disagreeing;
    private final boolean ignoresNumbers;

    /// The entries whose numbers are their positions in a list.
    private final Set<Mention> counted;

    private final Map<Mention, List<Entry>> offered = new HashMap<>();

    private String questionKey = "";

    ProblemMatcher(ProblemIndex index, ImportAnswers answers, Findings findings) {
        this.index = index;
        this.answers = answers;
        this.findings = findings;
        for (Mention found : findings.mentions) {
            if (found.origin() == Origin.LABELED) {
                continue;
            }
            Mention mention = withBestName(found);
            Optional<Entry> titled = titled(mention);
            if (titled.isPresent() && number(mention) == titled.get().number()) {
                agreeing++;
            } else if (titled.isPresent() && number(mention) > 0) {
                disagreeing++;
            } else if (index.numbered(number(mention))
                    .filter(entry -> entry.isSolvedBy(identifiers(mention)))
                    .isPresent()) {
                agreeing++;
            }
        }
        Set<Mention> positions = new OwnNumbering(index).in(findings.mentions);
        boolean mostlyDisagree = disagreeing > 1 && disagreeing > agreeing;
        boolean hasOwnNumbers = (mostlyDisagree || !positions.isEmpty()) && confirmsOwnNumbers(answers);
        ignoresNumbers = hasOwnNumbers && mostlyDisagree;
        counted = hasOwnNumbers ? positions : Set.of();
    }

    /// Whether the mention has a number that's taken for LeetCode's.
    boolean goesByNumber(Mention mention) {
        return mention.origin() == Origin.LABELED
                || (!ignoresNumbers && number(mention) > 0 && !counted.contains(mention));
    }

    /// The choices of the question that [#match(Mention, String)] asked about a line; empty if it asked none.
    List<Entry> offeredFor(Mention mention) {
        return offered.getOrDefault(mention, List.of());
    }

    private Optional<Entry> titled(Mention mention) {
        String title = mention.name().title();
        if (mention.origin() == Origin.LEETCODE && mention.file().isEmpty()) {
            // Every word of a link counts: `shuffle-the-array` isn't Shuffle an Array.
            return index.titled(title).or(() -> index.titled(title.replaceFirst("-2$", "-ii")));
        }
        return mention.file().isEmpty() ? index.listed(title) : index.titled(title);
    }

    private static boolean confirmsOwnNumbers(ImportAnswers answers) {
        var own = new Choice("own", "No, go by the titles");
        List<Choice> choices = List.of(own, new Choice("leetcode", "Yes"));
        return answers.ask("numbers", "Are these LeetCode's problem numbers?", choices, Optional.of(own.id()))
                .equals(Optional.of(own.id()));
    }

    /// 0 if it has none, or if it may be an internal id.
    private static int number(Mention mention) {
        return mention.origin() == Origin.LEETCODE && mention.name().number() > SAME_ID_MAX
                ? 0
                : mention.name().number();
    }

    private Mention withBestName(Mention mention) {
        if (mention.origin() != Origin.USER) {
            return mention;
        }
        return mention.file()
                .map(file -> Mention.of(file, evidence(mention).bestName(), Origin.USER))
                .orElse(mention);
    }

    private FileEvidence evidence(Mention mention) {
        return new FileEvidence(index, mention.file().orElseThrow(), mention.name());
    }

    /// Empty if the mention was skipped, or waits for an answer.
    ///
    /// @param key for its question, if it needs one
    Optional<SolvedProblem> match(Mention found, String key) {
        questionKey = key;
        return match(found);
    }

    private Optional<SolvedProblem> match(Mention found) {
        Mention mention = withBestName(found);
        ProblemName name = mention.name();
        if (name.title().length() > CustomExercise.NAME_MAX - 10) {
            return skip(mention, "it's longer than 110 characters, the limit for a title");
        }
        if (mention.origin() == Origin.NEETCODE) {
            return onNeetCode(mention);
        }
        if (mention.origin() == Origin.PLUGIN) {
            return index.numbered(name.number()).map(SolvedProblem::ours).or(() -> elsewhere(name.number(), mention));
        }
        Optional<Integer> commented = mention.file().flatMap(SolutionFile::numberInComment);
        if (mention.origin() == Origin.USER && commented.isPresent() && commented.get() != name.number()) {
            return byComment(mention, commented.get());
        }
        Optional<Entry> whole = index.titled(name.text()); // "01 Matrix" only seems to have a number
        if (whole.isPresent()) {
            return byExactTitle(mention, whole.get());
        }
        return goesByNumber(mention) ? byNumberAndTitle(mention) : byTitle(mention);
    }

    /// A comment may be copied from another file, so the code has to confirm it, and the name mustn't contradict
    /// it.
    private Optional<SolvedProblem> byComment(Mention mention, int number) {
        ProblemName name = mention.name();
        boolean hasOtherNumber = !ignoresNumbers && name.number() > 0;
        List<Entry> byName = index.titled(name.title())
                .map(List::of)
                .orElseGet(() -> evidence(mention).named());
        Optional<Entry> commented = index.numbered(number);
        boolean nameAgrees = !hasOtherNumber
                && (byName.isEmpty() || commented.filter(byName::contains).isPresent());
        if (nameAgrees && commented.isEmpty()) {
            List<Entry> possible = evidence(mention).possible(); // the number may be mistyped
            return possible.isEmpty() ? elsewhere(number, mention) : ask(mention, possible);
        }
        if (nameAgrees && commented.orElseThrow().isSolvedBy(identifiers(mention))) {
            return ifParametersFit(mention, commented.orElseThrow());
        }
        List<Entry> candidates = new ArrayList<>(byName);
        commented.ifPresent(candidates::addFirst);
        if (hasOtherNumber) {
            index.numbered(name.number()).ifPresent(candidates::add);
        }
        return ask(mention, candidates);
    }

    private Optional<SolvedProblem> onNeetCode(Mention mention) {
        Optional<Entry> entry = index.onNeetCode(mention.name().title());
        if (entry.isPresent()) {
            return entry.map(SolvedProblem::ours);
        }
        List<Entry> near = nearest(mention.name(), Closeness.CLOSE);
        boolean isFromOtherCourse = mention.file()
                .filter(file -> !file.path().contains("Algorithms"))
                .isPresent();
        if (isFromOtherCourse) {
            return skip(mention, "Onsite doesn't recognize it, and it isn't in Data Structures & Algorithms");
        }
        return near.isEmpty() ? elsewhere(0, mention) : ask(mention, near);
    }

    private Optional<SolvedProblem> byNumberAndTitle(Mention mention) {
        ProblemName name = mention.name();
        Optional<Entry> numbered = index.numbered(name.number());
        Optional<Entry> titled = titled(mention);
        if (numbered.isPresent()
                && (titled.isPresent() ? titled.equals(numbered) : confirms(mention, numbered.get()))) {
            return numbered.get().resembles(name)
                    ? numbered.map(SolvedProblem::ours)
                    : ifParametersFit(mention, numbered.get());
        }
        boolean isLast = mention.file().isEmpty()
                && !name.title().isEmpty()
                && name.text().startsWith(name.title());
        if (isLast && titled.isEmpty()) {
            return bySimilarTitle(mention.withoutNumber()); // a number at the end may be a year, or a count
        }
        if (numbered.isPresent() || titled.isPresent()) {
            Stream<Entry> byTitle = titled.isPresent()
                    ? titled.stream()
                    : similar(name, Closeness.NEAR).orElse(List.of()).stream().limit(CANDIDATES_MAX - 1);
            return ask(mention, Stream.concat(byTitle, numbered.stream()).toList());
        }
        boolean mayBePosition = mention.file().isEmpty() && mention.origin() != Origin.LABELED && agreeing == 0;
        if (mayBePosition && name.split().words().size() > 1) {
            Optional<List<Entry>> similar = similar(name, Closeness.NEAR);
            if (similar.isEmpty()) {
                return skip(mention, TOO_MANY);
            }
            if (similar.get().stream().anyMatch(entry -> entry.resembles(name))) {
                return ask(mention, similar.get());
            }
        }
        boolean isProblem = mention.file()
                .map(file -> mention.origin() == Origin.LEETCODE || file.looksLikeLeetCode() || agreeing > disagreeing)
                .orElseGet(() -> !name.text().matches("\\d+ [a-z ]+"));
        return isProblem
                ? elsewhere(name.number(), mention)
                : skip(mention, "nothing shows that its number is LeetCode's");
    }

    /// Whether anything besides the number points to this problem. In a list, a number alone is enough.
    private boolean confirms(Mention mention, Entry entry) {
        ProblemName name = mention.name();
        boolean othersAgree = mention.file().isEmpty() && agreeing >= AGREEING_MIN && disagreeing == 0;
        return entry.resembles(name)
                || (othersAgree && nearest(name, Closeness.NEAR).contains(entry))
                || entry.splitTitles().stream().anyMatch(name.split()::beginsWith)
                || entry.isSolvedBy(identifiers(mention))
                || (mention.origin() == Origin.LABELED
                        && nearest(name, Closeness.NEAR).contains(entry))
                || (!name.hasEnglishTitle()
                        && (mention.file().isEmpty() || !name.title().isEmpty()));
    }

    private Optional<SolvedProblem> byTitle(Mention mention) {
        ProblemName name = mention.name();
        Set<String> identifiers = identifiers(mention);
        Optional<Entry> sure =
                titled(mention).or(() -> index.numbered(name.number()).filter(entry -> entry.isSolvedBy(identifiers)));
        if (sure.isPresent()) {
            return byExactTitle(mention, sure.get());
        }
        if (mention.origin() == Origin.LEETCODE) {
            List<Entry> renamed = renamed(mention);
            return renamed.isEmpty() ? elsewhere(0, mention) : ask(mention, renamed);
        }
        return mention.file().isPresent() ? byCode(mention) : bySimilarTitle(mention);
    }

    /// LeetCode has renamed some problems. An old link may have the same words, or the new title as its text.
    private List<Entry> renamed(Mention link) {
        Stream<Entry> byText = Stream.of(link.about())
                .filter(line ->
                        link.file().isEmpty() && Mention.links(0, line, "").size() == 1)
                .flatMap(line -> LINK_TEXT.matcher(line).results())
                .flatMap(text -> index.listed(ProblemName.parse(text.group(1)).title()).stream());
        return Stream.concat(byText, nearest(link.name(), Closeness.SAME).stream())
                .toList();
    }

    /// Asks if only a name points to the problem, and the code takes other parameters.
    private Optional<SolvedProblem> ifParametersFit(Mention mention, Entry entry) {
        if (mention.file().map(file -> ParameterCheck.fits(file.text(), entry)).orElse(true)) {
            return Optional.of(SolvedProblem.ours(entry));
        }
        Stream<Entry> others = evidence(mention).possible().stream();
        return ask(mention, Stream.concat(Stream.of(entry), others).toList());
    }

    /// People name their own files loosely: `ValidPalindrome.java` may solve Valid Palindrome II.
    private Optional<SolvedProblem> byExactTitle(Mention mention, Entry entry) {
        Set<String> identifiers = identifiers(mention);
        if (mention.name().number() == entry.number() || identifiers.isEmpty()) {
            return Optional.of(SolvedProblem.ours(entry));
        }
        if (mention.origin() == Origin.LEETCODE) {
            return ifParametersFit(mention, entry);
        }
        List<Entry> candidates = Stream.concat(Stream.of(entry), evidence(mention).namesakes().stream())
                .distinct()
                .toList();
        return candidates.size() == 1 && entry.isSolvedBy(identifiers)
                ? ifParametersFit(mention, entry)
                : ask(mention, candidates);
    }

    private Optional<SolvedProblem> bySimilarTitle(Mention mention) {
        ProblemName name = mention.name();
        boolean isProblem = (mention.origin() == Origin.TABLE || name.number() > 0)
                && !name.title().isBlank();
        Optional<List<Entry>> similar = name.hasEnglishTitle()
                ? similar(name, isProblem ? Closeness.CLOSE : Closeness.NEAR)
                : Optional.of(index.numbered(name.number()).stream().toList());
        if (similar.isEmpty()) {
            return skip(mention, TOO_MANY);
        }
        if (!similar.get().isEmpty()) {
            return ask(mention, similar.get());
        }
        return isProblem
                ? elsewhere(0, mention)
                : skip(mention, "Onsite doesn't recognize this title; add its number or its link");
    }

    private List<Entry> nearest(ProblemName name, Closeness closeness) {
        return findings.trySearch() ? index.nearestNumbered(name, closeness) : List.of();
    }

    /// The nearest titles, then any others that the name shortens or begins with. Empty after too many searches.
    private Optional<List<Entry>> similar(ProblemName name, Closeness closeness) {
        if (!findings.trySearch()) {
            return Optional.empty();
        }
        Stream<Entry> related = index.all()
                .filter(entry -> entry.resembles(name)
                        || name.split().beginsWith(entry.splitTitles().getFirst()));
        return Optional.of(Stream.concat(index.nearestNumbered(name, closeness).stream(), related)
                .distinct()
                .toList());
    }

    private Optional<SolvedProblem> byCode(Mention mention) {
        ProblemName name = mention.name();
        SolutionFile file = mention.file().orElseThrow();
        Optional<Mention> link = Mention.links(0, file.text(), "").stream().findFirst();
        // A link alone may point to a related problem.
        if (link.isPresent() && name.abbreviates(link.get().name().title())) {
            return byLink(Mention.of(file, link.get().name(), link.get().origin()));
        }
        FileEvidence evidence = evidence(mention);
        List<Entry> named = evidence.named();
        if (named.size() == 1 && evidence.isEnoughFor(named.getFirst())) {
            return ifParametersFit(mention, named.getFirst());
        }
        ProblemName folder = ProblemName.parse(file.folder(1));
        if (!ignoresNumbers && folder.number() > 0 && name.abbreviates(folder.title())) {
            return byNumberAndTitle(Mention.of(file, folder, Origin.USER));
        }
        List<Entry> possible = evidence.possible();
        return possible.isEmpty()
                ? skip(mention, "its name and its code don't identify a problem; put its LeetCode number first")
                : ask(mention, possible);
    }

    /// Somebody pasted the link, so the code may be about something else.
    private Optional<SolvedProblem> byLink(Mention link) {
        String slug = link.name().title();
        Optional<Entry> linked = link.origin() == Origin.NEETCODE ? index.onNeetCode(slug) : index.titled(slug);
        return linked.isPresent() && !linked.get().isSolvedBy(identifiers(link))
                ? ask(link, List.of(linked.get()))
                : match(link);
    }

    private static Set<String> identifiers(Mention mention) {
        return mention.file().map(SolutionFile::identifiers).orElse(Set.of());
    }

    private Optional<SolvedProblem> ask(Mention mention, List<Entry> candidates) {
        List<Choice> choices = new ArrayList<>();
        List<Entry> shown = candidates.stream().distinct().limit(CANDIDATES_MAX).toList();
        offered.put(mention, shown);
        shown.forEach(entry -> choices.add(new Choice(String.valueOf(entry.number()), entry.label())));
        if (!mention.name().title().isBlank()) {
            choices.add(OTHER);
        }
        choices.add(ImportAnswers.SKIP);
        String what = mention.file().isPresent()
                ? mention.place()
                : DisplaySanitizer.quoted(mention.name().text());
        String doubt = mention.file()
                .filter(file -> shown.stream().noneMatch(entry -> ParameterCheck.fits(file.text(), entry)))
                .map(_ -> " Its function takes different parameters than on LeetCode.")
                .orElse("");
        return answers.ask(questionKey, "Which problem is " + what + "?" + doubt, choices, Optional.empty())
                .flatMap(answer -> switch (answer) {
                    case "skip" -> Optional.empty();
                    case "other" -> elsewhere(0, mention);
                    default -> index.numbered(Integer.parseInt(answer)).map(SolvedProblem::ours);
                });
    }

    private static Optional<SolvedProblem> elsewhere(int number, Mention mention) {
        return Optional.of(SolvedProblem.elsewhere(number, mention.name().title(), mention.origin()));
    }

    private Optional<SolvedProblem> skip(Mention mention, String cause) {
        findings.skip(mention, cause);
        return Optional.empty();
    }
}
