package onsite.runner.go;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.exercise.Signature;
import onsite.exercise.text.HumanFormat;
import onsite.harness.NameMatcher;
import onsite.runner.go.GoDeclarationParser.Function;

/// Finds the functions and types that a signature requires in Go source, by our name or their well-known name.
record GoEntryPointFinder(GoDeclarationParser declared) {
    /// A function, or a method of any type.
    Optional<Function> function(Signature.Method asked) {
        return method(NameMatcher.ADAPTER, asked)
                .or(() -> named(asked, each -> each.receiver().isEmpty()))
                .or(() -> named(asked, each -> !each.receiver().isEmpty()));
    }

    Optional<Function> method(String type, Signature.Method asked) {
        return named(asked, each -> each.receiver().equals(type));
    }

    private Optional<Function> named(Signature.Method asked, Predicate<Function> place) {
        List<String> names =
                Stream.concat(Stream.of(asked.name()), asked.knownAs().stream()).toList();
        Stream<Function> there = declared.functions().stream().filter(place);
        return alike(there, names).min(bestFirst(asked.parameters().size(), names));
    }

    private static Stream<Function> alike(Stream<Function> functions, List<String> names) {
        return functions.filter(each -> names.stream().anyMatch(name -> NameMatcher.alike(each.name(), name)));
    }

    /// A helper may have almost the wanted name. The number of parameters decides, and then the spelling.
    private static Comparator<Function> bestFirst(int parameters, List<String> names) {
        return Comparator.comparing((Function each) -> each.parameters().size() != parameters)
                .thenComparingInt(each -> spellingRank(each, names));
    }

    /// Starter code exports its methods, so `Get` comes before `get`.
    private static int spellingRank(Function function, List<String> names) {
        List<Predicate<String>> tests = List.of(
                name -> function.name().equals(function.receiver().isEmpty() ? name : HumanFormat.capitalize(name)),
                function.name()::equalsIgnoreCase,
                name -> NameMatcher.alike(function.name(), name));
        int rank = 0;
        for (Predicate<String> test : tests) {
            for (String name : names) {
                if (test.test(name)) {
                    return rank;
                }
                rank++;
            }
        }
        return rank;
    }

    Optional<String> type(Signature.ClassOf asked) {
        if (declared.types().contains(NameMatcher.ADAPTER)) {
            return Optional.of(NameMatcher.ADAPTER);
        }
        if (declared.types().contains(asked.name())) {
            return Optional.of(asked.name());
        }
        return declared.types().stream()
                .filter(name -> NameMatcher.alike(name, asked.name())
                        || asked.knownAs()
                                .filter(known -> NameMatcher.alike(name, known))
                                .isPresent())
                .findFirst();
    }

    /// `NewLRUCache`, or `Constructor` as in solutions from elsewhere.
    Optional<Function> constructor(String type, int parameters) {
        List<String> names = List.of("New" + type, "Constructor");
        Stream<Function> functions =
                declared.functions().stream().filter(each -> each.receiver().isEmpty());
        return alike(functions, names)
                .min(Comparator.comparing((Function each) -> !returns(each, type))
                        .thenComparing(bestFirst(parameters, names)));
    }

    private static boolean returns(Function function, String type) {
        return function.results().stream()
                .anyMatch(result -> result.replace("*", "").strip().equals(type));
    }
}
