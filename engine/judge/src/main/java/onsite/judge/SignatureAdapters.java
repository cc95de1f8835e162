package onsite.judge;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.harness.NameMatcher;
import onsite.judge.source.SourceText;
import onsite.judge.source.SourceText.Function;
import onsite.runner.language.LanguageRegistry;

/// Adapts solutions written for the signature of a well-known problem when this one asks for something slightly
/// different: the positions of many targets instead of one, or nodes that are numbered from 0 instead of 1.
///
/// A package's `known` folder has an adapter file for each such signature and language. `search.2.py` is appended to
/// Python code with a two-parameter function `search`: it defines what the problem asks for, and calls the solution.
/// `MyQueue.empty.py` does that for a class `MyQueue` with a method `empty`. Nothing is appended to code that has the
/// problem's own signature.
///
/// Java and C++ find the adapter by its class name, [NameMatcher#ADAPTER]. Go needs that type only if both functions
/// have the same name. A `.js` adapter also serves TypeScript. It defines `forOnsite`, which gets a function that calls
/// the solution by name, and returns what the problem asks for.
public final class SignatureAdapters {
    private static final String FOLDER = "known";
    private static final String SOLUTION = "Solution";

    /// Where an adapter refers to the solution's class, which may have another name.
    private static final Pattern USE_OF_SOLUTION = Pattern.compile("(?<!class )\\bSolution\\b");

    private SignatureAdapters() {}

    static Submission adapted(Problem problem, Submission submission) throws IOException {
        Optional<String> adapter = adapterFor(problem, submission);
        if (adapter.isEmpty()) {
            return submission;
        }
        var files = new TreeMap<>(submission.files());
        files.replaceAll((_, code) -> code.stripTrailing() + "\n\n\n" + adapter.get());
        return new Submission(submission.exercise(), submission.language(), files, submission.statedTime());
    }

    /// The code to append to this submission, if it needs any.
    public static Optional<String> adapterFor(Problem problem, Submission submission) throws IOException {
        Path folder = problem.directory().resolve(FOLDER);
        if (!Files.isDirectory(folder) || submission.files().size() != 1) {
            return Optional.empty();
        }
        var source = SourceText.of(submission);
        if (isOwn(problem.signature(), source)) {
            return Optional.empty();
        }
        Language language = submission.language();
        String ending = "." + (language == Language.TYPESCRIPT ? Language.JAVASCRIPT : language).extension();
        List<Path> adapters;
        try (Stream<Path> files = Files.list(folder)) {
            adapters = files.filter(file -> file.toString().endsWith(ending))
                    .sorted()
                    .toList();
        }
        for (Path adapter : adapters) {
            String[] parts = adapter.getFileName().toString().split("\\.");
            Optional<String> solutionClass = solutionClass(parts[0], parts[1], source, language);
            if (solutionClass.isPresent()) {
                return Optional.of(
                        USE_OF_SOLUTION.matcher(Files.readString(adapter)).replaceAll(solutionClass.get()));
            }
        }
        return Optional.empty();
    }

    /// Returns an error message for each adapter that exists in some languages but not all.
    public static List<String> missing(Path problemFolder) throws IOException {
        Path folder = problemFolder.resolve(FOLDER);
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        var adapters = new TreeSet<String>();
        try (Stream<Path> files = Files.list(folder)) {
            files.map(file -> file.getFileName().toString())
                    .filter(name -> !name.startsWith(".") && !name.endsWith(".js")) // which has signatures of its own
                    .forEach(name -> adapters.add(name.replaceFirst("\\.\\w+$", "")));
        }
        var faults = new ArrayList<String>();
        for (String adapter : adapters) {
            for (Language language : Language.CORE) {
                String name = adapter + "." + language.extension();
                if (!Files.exists(folder.resolve(name))) {
                    faults.add("%s/%s is missing: write the adapter in every language, or in none"
                            .formatted(FOLDER, name));
                }
            }
        }
        return List.copyOf(faults);
    }

    /// Whether the code has every function that the problem asks for.
    private static boolean isOwn(Signature signature, SourceText source) {
        List<Signature.Method> methods = switch (signature) {
            case Signature.Function function -> function.methods();
            case Signature.ClassOf type -> type.methods();
        };
        return methods.stream()
                .allMatch(method -> has(
                                source, method.name(), method.parameters().size())
                        || method.knownAs()
                                .filter(name ->
                                        has(source, name, method.parameters().size()))
                                .isPresent());
    }

    /// The class that an adapter's `Solution` stands for; empty if the adapter isn't for this code.
    ///
    /// @param name the function's or class's name
    /// @param detail the function's parameter count, or the name of a method of the class
    private static Optional<String> solutionClass(String name, String detail, SourceText source, Language language) {
        if (!Character.isDigit(detail.charAt(0))) {
            boolean hasMethod =
                    source.functions().stream().anyMatch(function -> NameMatcher.alike(function.name(), detail));
            return declares(source, name) && hasMethod ? Optional.of(SOLUTION) : Optional.empty();
        }
        Optional<Function> function = find(source, name, Integer.parseInt(detail));
        if (function.isEmpty()) {
            return Optional.empty();
        }
        if (!LanguageRegistry.of(language).syntax().solutionClass() || declares(source, SOLUTION)) {
            return Optional.of(SOLUTION);
        }
        return source.classOf(function.get(), language);
    }

    static boolean declares(SourceText source, String type) {
        return source.bare().matches("(?s).*\\b(?:class|struct|type|function|var|let|const)\\s+" + type + "\\b.*");
    }

    private static boolean has(SourceText source, String name, int parameters) {
        return find(source, name, parameters).isPresent();
    }

    private static Optional<Function> find(SourceText source, String name, int parameters) {
        return source.functions().stream()
                .filter(function -> NameMatcher.alike(function.name(), name))
                .filter(function -> function.parameters().size() == parameters)
                .findFirst();
    }
}
