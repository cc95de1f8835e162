package onsite.app.exercises.coding.pasting;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.exercises.coding.pasting.StarterDeclarations.Declaration;
import onsite.app.platform.text.RecordJson;
import onsite.exercise.ShownCall;
import onsite.exercise.Signature;
import onsite.exercise.text.HumanFormat;

/// Reads a signature as people have it at hand: from starter code in Python or Java, or in Onsite's own notation.
final class TypedSignature {
    private static final Pattern PYTHON_LIST = Pattern.compile("(?:[Ll]ist|Sequence)\\[(.+)]");
    private static final Pattern OPTIONAL = Pattern.compile("Optional\\[(.+)]");
    private static final Pattern JAVA_LIST = Pattern.compile("(?:list|List|ArrayList)<(.+)>");
    private static final Pattern NULLABLE = Pattern.compile("(.+)\\|None");
    private static final Map<String, String> SCALARS = Map.of(
            "str",
            "string",
            "String",
            "string",
            "bool",
            "boolean",
            "Boolean",
            "boolean",
            "float",
            "double",
            "Double",
            "double",
            "Integer",
            "int",
            "Long",
            "long",
            "None",
            "void",
            "Character",
            "char");
    private static final Set<String> WRAPPERS = Set.of("", "Solution", "Main");

    private TypedSignature() {}

    /// What the code may ask for: one function, or a class with its constructor and methods.
    ///
    /// @param className empty for a function
    private record Candidate(String className, List<Declaration> members) {
        String name() {
            return className.isEmpty() ? members.getFirst().name() : className;
        }

        boolean isUsedBy(Candidate other) {
            Pattern call = Pattern.compile("\\b" + name() + "\\s*\\(");
            return !other.equals(this)
                    && other.members.stream()
                            .anyMatch(each -> call.matcher(each.body()).find());
        }

        String yaml() {
            return className.isEmpty() ? functionYaml(members.getFirst()) : classYaml(className, members);
        }
    }

    /// The fields of `problem.yaml` that declare it. Of several functions, it picks the one that fits the examples and
    /// isn't a helper, and refuses to guess beyond that.
    ///
    /// @param fitsExamples tests such fields
    /// @throws IllegalArgumentException with a sentence, if there's no single signature
    static String toYaml(String text, Predicate<String> fitsExamples) {
        List<Candidate> all = candidates(StarterDeclarations.in(text));
        if (all.isEmpty()) {
            throw new IllegalArgumentException(
                    "Write a signature such as twoSum(nums: int[], target: int) -> int[], or paste starter code in"
                            + " Python or Java.");
        }
        List<Candidate> fitting = prefer(all, each -> fits(each, fitsExamples));
        List<Candidate> left = prefer(fitting, each -> fitting.stream().noneMatch(each::isUsedBy));
        left = prefer(left, each -> each.members().stream().allMatch(Declaration::isStub));
        if (left.size() > 1) {
            throw new IllegalArgumentException("This code has "
                    + HumanFormat.list(left.stream().map(Candidate::name).toList())
                    + ". Keep only the one that the question asks for.");
        }
        return left.getFirst().yaml();
    }

    private static boolean fits(Candidate candidate, Predicate<String> fitsExamples) {
        try {
            return fitsExamples.test(candidate.yaml());
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// Those that pass the test, or all if none does.
    private static <T> List<T> prefer(List<T> all, Predicate<T> test) {
        List<T> passing = all.stream().filter(test).toList();
        return passing.isEmpty() ? all : passing;
    }

    private static List<Candidate> candidates(List<Declaration> declarations) {
        Map<String, List<Declaration>> owners = prefer(declarations, each -> !each.isPrivate()).stream()
                .filter(each -> !each.name().equals("main"))
                .collect(Collectors.groupingBy(Declaration::owner, LinkedHashMap::new, Collectors.toList()));
        List<Candidate> candidates = new ArrayList<>();
        owners.forEach((owner, members) -> {
            List<Declaration> methods =
                    members.stream().filter(each -> !each.isConstructor()).toList();
            if (isClassDesign(owner, members, methods)) {
                candidates.add(new Candidate(owner, members));
            } else {
                methods.forEach(each -> candidates.add(new Candidate("", List.of(each))));
            }
        });
        return candidates;
    }

    private static boolean isClassDesign(String owner, List<Declaration> members, List<Declaration> methods) {
        long instanceMethods = methods.stream().filter(each -> !each.isStatic()).count();
        List<Declaration> constructors =
                members.stream().filter(Declaration::isConstructor).toList();
        if (WRAPPERS.contains(owner)) {
            return instanceMethods > 0
                    && constructors.stream()
                            .anyMatch(each -> !split(each.parameters()).isEmpty());
        }
        return instanceMethods > (constructors.isEmpty() ? 1 : 0);
    }

    /// Tests hold a `char[]` as a string, and `shownAs` keeps the question's notation. A function can't change a string
    /// in place, so then each character is a string of its own.
    private static String functionYaml(Declaration function) {
        String call = call(function);
        if (result(function.result()).isEmpty()) {
            String changed = parameters(function.parameters()).split(":", -1)[0];
            return "signature: " + RecordJson.write(call.replaceAll(": char\\b", ": string")) + "\nanswer: "
                    + RecordJson.write(changed) + "\n";
        }
        String yaml = "signature: " + RecordJson.write(withoutChars(call)) + "\n";
        return call.contains(" char[]")
                ? yaml + "shownAs: {call: " + RecordJson.write(withoutSingleChars(call)) + "}\n"
                : yaml;
    }

    private static String classYaml(String name, List<Declaration> members) {
        String constructor = members.stream()
                .filter(Declaration::isConstructor)
                .map(each -> withoutChars(parameters(each.parameters())))
                .filter(parameters -> !parameters.isEmpty())
                .map(parameters -> "constructor: " + RecordJson.write(parameters) + "\n")
                .collect(Collectors.joining());
        List<String> methods = members.stream()
                .filter(each -> !each.isConstructor() && !each.isStatic())
                .map(each -> withoutChars(call(each)))
                .toList();
        return "class: " + RecordJson.write(name) + "\n" + constructor + "methods: " + RecordJson.write(methods) + "\n";
    }

    private static String withoutChars(String call) {
        return withoutSingleChars(call.replaceAll("\\bchar\\[]", "string"));
    }

    private static String withoutSingleChars(String call) {
        return call.replaceAll("\\bchar\\b(?![\\[:(])", "string");
    }

    private static String call(Declaration function) {
        String result = result(function.result());
        return camelCase(function.name()) + "(" + parameters(function.parameters()) + ")"
                + (result.isEmpty() ? "" : " -> " + result);
    }

    /// Signatures are in camel case. The judge finds `is_happy` and `IsHappy` under the name `isHappy`.
    private static String camelCase(String name) {
        String joined = Pattern.compile("_++(\\w?)")
                .matcher(name)
                .replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT));
        return Pattern.compile("^[A-Z]+")
                .matcher(joined)
                .replaceFirst(match -> match.group().toLowerCase(Locale.ROOT));
    }

    private static String result(String written) {
        return type(written).equals("void") ? "" : type(written);
    }

    private static String parameters(String list) {
        return split(list).stream().map(TypedSignature::parameter).collect(Collectors.joining(", "));
    }

    /// Without `self`, modifiers and default values.
    private static List<String> split(String list) {
        return Stream.of(list.split(",(?![^\\[<]*+[\\]>])"))
                .map(each -> each.replaceAll("(?s)=.*|\\bfinal\\s|@\\w+", "").strip())
                .filter(each -> !Set.of("", "self", "cls", "*", "/").contains(each))
                .toList();
    }

    private static String parameter(String declared) {
        // Java also allows int a[] and int[]a.
        String written = declared.replaceFirst("^(\\w++)\\s++(\\w++)\\s*+((?:\\[])++)$", "$1$3 $2")
                .replaceFirst("](?=\\w)", "] ");
        int colon = written.indexOf(':');
        if (colon >= 0) {
            return camelCase(written.substring(0, colon).strip()) + ": " + type(written.substring(colon + 1));
        }
        int space = written.lastIndexOf(' ');
        if (space < 0) {
            throw new IllegalArgumentException("Give " + written + " a type, as in " + written + ": int[].");
        }
        return camelCase(written.substring(space + 1)) + ": " + type(written.substring(0, space));
    }

    private static String type(String written) {
        String type = written.replaceAll("[\\s'\"]|\\b(?:typing|java\\.util)\\.", "");
        Matcher wrapped = OPTIONAL.matcher(type);
        if (wrapped.matches() || wrapped.usePattern(NULLABLE).matches()) {
            return type(wrapped.group(1));
        }
        if (type.endsWith("[]")) {
            return type(type.substring(0, type.length() - 2)) + "[]";
        }
        if (wrapped.usePattern(PYTHON_LIST).matches()) {
            return type(wrapped.group(1)) + "[]";
        }
        return wrapped.usePattern(JAVA_LIST).matches()
                ? "list<" + type(wrapped.group(1)) + ">"
                : SCALARS.getOrDefault(type, type);
    }

    /// The text that [#toYaml] reads as this signature.
    static String show(Signature signature) {
        return switch (signature) {
            case Signature.Function function -> show(function.method());
            case Signature.ClassOf type ->
                type.name()
                        + type.constructor().stream()
                                .map(Object::toString)
                                .collect(Collectors.joining(", ", "(", ")\n"))
                        + type.methods().stream().map(Object::toString).collect(Collectors.joining("\n"));
        };
    }

    private static String show(Signature.Method method) {
        return method.shownAs()
                .filter(shown -> shown.conversion() == ShownCall.Conversion.BY_NAME)
                .map(ShownCall::written)
                .orElseGet(method::toString);
    }
}
