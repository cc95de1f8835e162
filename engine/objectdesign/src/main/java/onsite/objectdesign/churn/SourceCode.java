package onsite.objectdesign.churn;

import static onsite.objectdesign.churn.Lexer.at;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import onsite.exercise.Language;
import onsite.objectdesign.churn.StatementSplitter.Line;

/// The types and functions of one version of a design. Fields, constants and tables outside functions aren't logic, so
/// it leaves them out, and `main` as well.
final class SourceCode {
    private static final Set<String> BOOLEANS = Set.of("true", "false", "True", "False");
    private static final Set<String> PYTHON_CONSTRUCTORS = Set.of("__init__", "__post_init__");

    /// A method, constructor or free function. It includes the lambdas and local functions in it.
    ///
    /// @param owner its type; empty for a free function
    record Function(String file, String owner, String name, boolean isConstructor, List<Statement> statements) {
        /// Such as `ParkingLot.park()`.
        String label() {
            if (isConstructor) {
                return "the constructor of " + owner;
            }
            return (owner.isEmpty() ? "" : owner + ".") + name + "()";
        }

        /// Whether it does more than get or set a field.
        boolean hasBehavior() {
            return !isConstructor
                    && (statements.size() > 1
                            || statements.stream()
                                    .flatMap(each -> each.tokens().stream())
                                    .anyMatch(token -> !isPartOfAccessor(token)));
        }

        private static boolean isPartOfAccessor(String token) {
            return token.equals(".") || token.equals("=") || (Lexer.isWord(token) && !BOOLEANS.contains(token));
        }

        /// A free function belongs to the code in its file.
        boolean isApartFrom(Function other) {
            return owner.isEmpty() ? !file.equals(other.file) : !owner.equals(other.owner);
        }
    }

    private record OpenType(String name, int depth) {}

    private final Language language;
    private final List<Function> functions = new ArrayList<>();
    private final Set<String> types = new HashSet<>();
    private final Set<String> variables = new HashSet<>();

    SourceCode(Language language, Map<String, String> files) {
        this.language = language;
        new TreeMap<>(files).forEach(this::read);
    }

    List<Function> functions() {
        return functions;
    }

    Set<String> types() {
        return types;
    }

    /// The names that occur without an object before them.
    Set<String> variables() {
        return variables;
    }

    /// The methods and types to which this function can hand work: those of other classes, unless they only hold data.
    Set<String> collaborators(Function caller) {
        var names = new HashSet<String>();
        for (Function each : functions) {
            if (each.isApartFrom(caller) && each.hasBehavior()) {
                names.addAll(List.of(each.name, each.owner, "New" + each.owner));
            }
        }
        return names;
    }

    private void read(String file, String source) {
        List<String> tokens = Lexer.tokens(language, source);
        for (int i = 0; i < tokens.size(); i++) {
            if (Lexer.isWord(tokens.get(i)) && !at(tokens, i - 1).equals(".")) {
                variables.add(tokens.get(i));
            }
        }
        var lines = new ArrayDeque<>(StatementSplitter.split(language, tokens));
        Deque<OpenType> around = new ArrayDeque<>();
        while (!lines.isEmpty()) {
            Line line = lines.removeFirst();
            around.removeIf(type -> type.depth >= line.depth());
            Optional<String> type = typeName(line.tokens());
            if (type.isPresent()) {
                types.add(type.get());
                around.push(new OpenType(type.get(), line.depth()));
            } else if (line.opensBlock()) {
                function(file, around.isEmpty() ? "" : around.getFirst().name, line.tokens())
                        .ifPresent(function -> readBody(function, line, lines));
            }
        }
    }

    private void readBody(Function function, Line header, Deque<Line> lines) {
        while (!lines.isEmpty() && lines.getFirst().depth() > header.depth()) {
            var statement = new Statement(lines.removeFirst().tokens());
            boolean isFiller = language == Language.PYTHON
                    && statement.tokens().size() == 1
                    && (statement.first().equals("pass") || Lexer.isLiteral(statement.first()));
            if (!isFiller) {
                function.statements.add(statement);
            }
        }
        if (!function.name.equals("main")) {
            functions.add(function);
        }
    }

    private Optional<String> typeName(List<String> header) {
        Set<String> keywords = switch (language) {
            case JAVA -> Set.of("class", "interface", "enum", "record");
            case PYTHON -> Set.of("class");
            case GO -> Set.of("type");
            default -> throw language.notCore();
        };
        for (int i = 0; i < header.size() && Lexer.isWord(at(header, i + 1)); i++) {
            if (keywords.contains(header.get(i))) {
                return Optional.of(header.get(i + 1));
            }
        }
        return Optional.empty();
    }

    private Optional<Function> function(String file, String owner, List<String> header) {
        return switch (language) {
            case JAVA -> javaMethod(file, owner, header);
            case PYTHON ->
                header.getFirst().equals("def")
                        ? declared(file, owner, at(header, 1), PYTHON_CONSTRUCTORS.contains(at(header, 1)))
                        : Optional.empty();
            case GO -> header.getFirst().equals("func") ? goFunction(file, header) : Optional.empty();
            default -> throw language.notCore();
        };
    }

    /// Tells a method from an enum constant with a body, and from a field with an anonymous class or a lambda.
    private static Optional<Function> javaMethod(String file, String owner, List<String> header) {
        int name = header.contains("(") ? header.indexOf("(") - 1 : header.size() - 1;
        if (header.contains("=")) {
            return Optional.empty();
        }
        if (at(header, name).equals(owner)) {
            return declared(file, owner, owner, true);
        }
        boolean hasType =
                Lexer.isWord(at(header, name - 1)) || at(header, name - 1).equals("]");
        return hasType ? declared(file, owner, header.get(name), false) : Optional.empty();
    }

    private static Optional<Function> goFunction(String file, List<String> header) {
        if (at(header, 1).equals("(")) {
            int end = Lexer.closing(header, 1);
            List<String> receiver = header.subList(0, end);
            String owner = at(receiver, (receiver.contains("[") ? receiver.indexOf("[") : end) - 1);
            return declared(file, owner, at(header, end + 1), false);
        }
        String name = at(header, 1);
        boolean isConstructor = name.regionMatches(true, 0, "new", 0, 3) && Lexer.isCapitalized(name.substring(3));
        return declared(file, isConstructor ? name.substring(3) : "", name, isConstructor);
    }

    private static Optional<Function> declared(String file, String owner, String name, boolean isConstructor) {
        return Optional.of(new Function(file, owner, name, isConstructor, new ArrayList<>()));
    }
}
