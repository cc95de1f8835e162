package onsite.runner.cpp;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Submission;

/// Features that LeetCode's compiler has, and a supported one may lack. Turns a puzzling error into the version that
/// the
/// code needs.
///
/// Sources: the C++ status pages of GCC, libstdc++ and clang.
final class CppFeature {
    private static final Pattern EXPLICIT_THIS = Pattern.compile("\\(\\s*this\\s+(?:const\\s+)?\\w");
    private static final Pattern GNU_ONLY = Pattern.compile("pb_ds|__gnu_pbds|bits/extc|ext/rope|_Find_(?:first|next)");
    private static final Pattern UNKNOWN_NAME = Pattern.compile(
            "not a member|not declared|not been declared|no member|undeclared|no template|does not name|No such file|not found");
    private static final String REMEDY = " Write it another way, or install a newer compiler and set ONSITE_CXX to it.";

    /// Parts of the standard library.
    ///
    /// @param use finds one in code; its first group is the name
    /// @param gcc the first release whose libstdc++ has them
    /// @param header to include for them, unless it's empty
    private record Part(Pattern use, int gcc, String header) {
        Part(String use, int gcc, String header) {
            this(Pattern.compile(use), gcc, header);
        }
    }

    private static final List<Part> PARTS = List.of(
            new Part("(?<![\\w.>])(format)(?=\\s*\\()", 13, "format"),
            new Part("(?<=std::)(print)(?=\\s*\\()", 14, "print"),
            new Part("(?<![\\w.>])(println)(?=\\s*\\()", 14, "print"),
            new Part("(?<=std::)(generator)(?=<)", 14, "generator"),
            new Part("\\b(flat_map)(?=<)", 15, "flat_map"),
            new Part("\\b(flat_set)(?=<)", 15, "flat_set"),
            new Part("views::(enumerate|zip|adjacent|pairwise|\\w+_transform|chunk|chunk_by|slide|stride)\\b", 13, ""),
            new Part("views::(cartesian_product|repeat|join_with|as_const|as_rvalue)\\b", 13, ""),
            new Part("ranges::(fold_left|fold_left_first|fold_right|contains|find_last|find_last_if|iota)\\b", 13, ""),
            new Part("ranges::(to)\\b", 14, ""),
            new Part("(?<=\\.)((?:append|prepend|insert|assign|push)_range)\\b", 15, ""));

    private CppFeature() {}

    /// Headers that the code seems to need, and that may not exist. A function of its own takes precedence.
    static List<String> headersFor(CppOutline source) {
        var headers = new ArrayList<String>();
        for (Part part : PARTS) {
            Matcher use = part.use().matcher(source.bare);
            if (!part.header().isEmpty()
                    && use.find()
                    && source.functions.stream().noneMatch(own -> own.name().equals(use.group(1)))) {
                headers.add(part.header());
            }
        }
        return headers;
    }

    /// Explains the first error that a missing feature caused, and drops the later ones, which may follow from it.
    static List<CompilerMessage> explain(List<CompilerMessage> errors, Submission submission, CppCompiler compiler) {
        var explained = new ArrayList<CompilerMessage>();
        for (CompilerMessage error : errors) {
            String bare = CppLanguage.SYNTAX.blank().apply(submission.files().getOrDefault(error.file(), ""));
            String line =
                    bare.lines().skip(Math.max(0, error.line() - 1)).findFirst().orElse("");
            Optional<String> reason =
                    ofLanguage(error.message(), line, compiler).or(() -> ofLibrary(error.message(), line, compiler));
            if (reason.isPresent()) {
                explained.add(new CompilerMessage(error.file(), error.line(), error.column(), true, reason.get()));
                break;
            }
            explained.add(error);
        }
        return explained;
    }

    private static Optional<String> ofLanguage(String error, String line, CppCompiler compiler) {
        if (EXPLICIT_THIS.matcher(line).find()
                && ClangHabits.REFUSAL.matcher(error).find()
                && compiler.major() < (compiler.isClang() ? 18 : 14)) {
            return Optional.of("a 'this' parameter needs g++ 14 or clang 18, and this computer has " + compiler.label()
                    + "." + REMEDY);
        }
        if (error.contains("capture of variably-modified")) {
            return Optional.of("g++ can't capture an array of variable size in this lambda. Use a vector, or install"
                    + " clang and set ONSITE_CXX to clang++.");
        }
        return Optional.empty();
    }

    private static Optional<String> ofLibrary(String error, String line, CppCompiler compiler) {
        if (!UNKNOWN_NAME.matcher(error).find()) {
            return Optional.empty();
        }
        CppCompiler.Library library = compiler.library();
        String installed = compiler.label() + (compiler.isClang() ? " with " + library : "");
        Matcher extension = GNU_ONLY.matcher(error);
        if (!library.isGnu() && extension.find()) {
            return Optional.of("only GCC has " + extension.group() + ", and this computer has " + installed
                    + ". Write it another way, or install g++ and set ONSITE_CXX to it.");
        }
        for (Part part : PARTS) {
            Optional<String> missing = missingName(part, error, line);
            if (missing.isPresent() && (!library.isGnu() || library.major() < part.gcc())) {
                return Optional.of("%s is in g++ %d and newer, but not in this computer's %s.%s"
                        .formatted(missing.get(), part.gcc(), installed, REMEDY));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> missingName(Part part, String error, String line) {
        String header = part.header();
        if (error.startsWith(header + ": No such file") || error.equals("'" + header + "' file not found")) {
            return Optional.of("<" + header + ">");
        }
        return part.use()
                .matcher(line)
                .results()
                .filter(use -> error.contains("'" + use.group(1) + "'"))
                .map(use -> "'" + use.group() + "'")
                .findFirst();
    }
}
