package onsite.app.study.historyimport;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.study.historyimport.ProblemIndex.Entry;

/// Weighs the name that somebody gave a file against its code and its folder.
final class FileEvidence {
    private final ProblemIndex index;
    private final SolutionFile file;
    private final ProblemName name;

    /// The problems whose function or class the code declares.
    private final List<Entry> declared;

    FileEvidence(ProblemIndex index, SolutionFile file, ProblemName name) {
        this.index = index;
        this.file = file;
        this.name = name;
        Set<String> identifiers = file.identifiers();
        declared = index.all().filter(entry -> entry.isSolvedBy(identifiers)).toList();
    }

    /// The folder's name if its number, its title and the code agree. Otherwise the file's, without a topic's tag.
    ProblemName bestName() {
        ProblemName folder = ProblemName.parse(file.folder(1));
        if (name.number() == 0
                && declared.stream().anyMatch(entry -> entry.number() == folder.number() && entry.resembles(folder))) {
            return folder;
        }
        ProblemName untagged = name.withoutTag();
        return !namesProblem(name) && namesProblem(untagged) ? untagged : name;
    }

    private boolean namesProblem(ProblemName candidate) {
        return index.titled(candidate.title()).isPresent()
                || declared.stream().anyMatch(entry -> entry.resembles(candidate));
    }

    /// The problems that both the name and the code point to.
    List<Entry> named() {
        return declared.stream()
                .filter(entry -> entry.resembles(name) || (isFunctionName(entry) && wordCount(name.title()) > 2))
                .toList();
    }

    /// Whether a short form of a title needs no question. Two words, such as `MaxProduct`, fit many problems, unless
    /// they're the whole title or the code's nodes narrow them down. A last digit may count attempts.
    boolean isEnoughFor(Entry entry) {
        int words = wordCount(name.title());
        String title = entry.titles().getFirst();
        boolean isWholeTitle = name.abbreviates(title) && words == wordCount(title);
        boolean isSpecific = words > 2 || (words == 2 && (isWholeTitle || entry.takesNodes()));
        return isSpecific && entry.hasItsNodesIn(file.text()) && !name.title().matches(".*\\d");
    }

    /// Problems with another title whose function has the file's name: Longest Palindromic Substring for
    /// `LongestPalindrome`. A sequel doesn't count, because its file would say so.
    List<Entry> namesakes() {
        String key = ProblemName.key(name.title());
        return declared.stream()
                .filter(this::isFunctionName)
                .filter(entry -> entry.titles().stream().map(ProblemName::key).noneMatch(it -> it.startsWith(key)))
                .toList();
    }

    /// The problems to offer in a question.
    List<Entry> possible() {
        Stream<Entry> hinted = declared.stream().filter(entry -> isWorthAsking(name, entry) || isNamedByFolder(entry));
        return Stream.concat(named().stream(), hinted).distinct().toList();
    }

    private boolean isFunctionName(Entry entry) {
        return entry.entryPoints().contains(ProblemName.key(name.title()));
    }

    /// A shorter name is usually a topic.
    private boolean isNamedByFolder(Entry entry) {
        return wordCount(file.folder(1)) > 2 && isWorthAsking(ProblemName.titled(file.folder(1)), entry);
    }

    private static boolean isWorthAsking(ProblemName name, Entry entry) {
        List<String> words = ProblemName.words(name.title());
        long shared = words.stream()
                .filter(ProblemName.words(String.join(" ", entry.titles()))::contains)
                .count();
        return entry.entryPoints().contains(ProblemName.key(name.title())) || 2 * shared >= words.size();
    }

    private static int wordCount(String title) {
        return ProblemName.words(title).size();
    }
}
