package onsite.harness;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.tests.Calls;
import onsite.tests.InvalidInput;
import onsite.tests.Suite;
import onsite.tests.TestSuite;
import org.jspecify.annotations.Nullable;

/// A loaded `Tests.java`: its suite, and its `valid`, `known` and `check` methods called with typed
/// values.
final class LoadedTestSuite {
    private final ValueCodec codec = new ValueCodec(new PlainValueNodes());
    private final AuthorInputReader inputs = new AuthorInputReader(codec);
    private final Signature signature;
    private final TestSuite suite;
    private final Method valid;
    private final @Nullable Method known;
    private final @Nullable Method check;

    /// A test whose input is canonical JSON.
    ///
    /// @param followUp the question that it raises; empty if it's within the problem's standard version
    record SerializedTest(String kind, int size, String name, String input, String followUp) {
        SerializedTest(String kind, int size, String name, String input) {
            this(kind, size, name, input, "");
        }
    }

    private LoadedTestSuite(Signature signature, TestSuite suite) {
        this.signature = signature;
        this.suite = suite;
        this.valid = named("valid")
                .orElseThrow(() -> new TestSuiteException("Tests.java has no method valid: write static void valid("
                        + writtenParameters()
                        + ") with a require for each constraint"));
        this.known =
                named("known").filter(it -> it.getReturnType() == void.class).orElse(null);
        this.check = named("check").orElse(null);
    }

    /// @throws TestSuiteException if there is no usable class `Tests`
    static LoadedTestSuite load(Signature signature, Map<String, byte[]> classes) {
        try {
            Class<?> type = new MemoryClassLoader(classes, LoadedTestSuite.class.getClassLoader()).loadClass("Tests");
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            if (!(constructor.newInstance() instanceof TestSuite suite)) {
                throw new TestSuiteException("class Tests must implement onsite.tests.TestSuite");
            }
            return new LoadedTestSuite(signature, suite);
        } catch (InvocationTargetException e) {
            throw new TestSuiteException("the constructor of Tests throws " + e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new TestSuiteException("Tests.java must hold a class Tests with a constructor without parameters");
        }
    }

    private Optional<Method> named(String name) {
        Optional<Method> found = Arrays.stream(suite.getClass().getDeclaredMethods())
                .filter(m -> m.getName().equals(name))
                .findFirst();
        found.ifPresent(method -> method.setAccessible(true));
        return found;
    }

    private String writtenParameters() {
        var words = new ArrayList<String>();
        switch (signature) {
            case Signature.Function function -> {
                for (Parameter parameter : function.method().parameters()) {
                    words.add(codec.classOf(parameter.type()).getSimpleName() + " " + parameter.name());
                }
            }
            case Signature.ClassOf type -> words.add("Calls calls");
        }
        return String.join(", ", words);
    }

    /// @throws TestSuiteException if the suite's `define` method throws
    private Suite defined() {
        var collected = new Suite();
        try {
            suite.define(collected);
        } catch (RuntimeException | LinkageError e) {
            throw new TestSuiteException("define throws " + e + where(e));
        }
        return collected;
    }

    /// Streams the author's tests, and the input shapes that a verdict needs. They never have to fit into memory
    /// together.
    void tests(Consumer<SerializedTest> receiver) {
        Suite defined = defined();
        Set<Suite.TestInput> standard = new HashSet<>();
        for (Suite.TestInput test : defined.tests()) {
            String input = input(test);
            Optional<String> question = followUp(input);
            if (question.isEmpty()) {
                standard.add(test);
            }
            String kind = test.kind().name().toLowerCase(Locale.ROOT);
            receiver.accept(new SerializedTest(kind, test.size(), test.name(), input, question.orElse("")));
        }
        // The verdict needs a full set of input shapes within the limits of the problem's standard version.
        Suite inside = known == null ? defined : defined.within(standard::contains);
        VariantTestGenerator shapes = shapes(inside, this::isKnown);
        shapes.all().forEach(receiver);
        shapes.nearlyEqual().forEach(receiver);
    }

    /// Streams the input shapes that go beyond the problem's standard version.
    void followUpShapes(Consumer<SerializedTest> receiver) {
        for (SerializedTest test : shapes(defined()).all()) {
            String name = test.size() > 0 ? test.name() : "follow-up " + test.name();
            followUp(test.input())
                    .map(question -> new SerializedTest(test.kind(), test.size(), name, test.input(), question))
                    .ifPresent(receiver);
        }
    }

    /// More inputs from the generators of the random tests, without duplicates.
    List<String> spare(int count) {
        return shapes(defined()).spare(count);
    }

    private VariantTestGenerator shapes(Suite defined) {
        return shapes(defined, _ -> true);
    }

    private VariantTestGenerator shapes(Suite defined, Predicate<String> wanted) {
        return new VariantTestGenerator(signature, defined, input -> {
            String json = written(input.arguments());
            boolean isValid = valid(json).isEmpty();
            return isValid && wanted.test(json) ? Optional.of(json) : Optional.empty();
        });
    }

    /// Generates a scale family's input at any size.
    ///
    /// @throws TestSuiteException if there is no such family, or if its input of this size is invalid
    String scaled(String family, int size) {
        Suite defined = defined();
        Optional<String> shaped = shapes(defined).scaled(family, size);
        if (shaped.isPresent()) {
            return shaped.get();
        }
        try {
            return input(defined.scaled(family, size));
        } catch (IllegalArgumentException e) {
            throw new TestSuiteException(String.valueOf(e.getMessage()));
        }
    }

    private String input(Suite.TestInput test) {
        String input;
        try {
            input = written(test.input().get().arguments());
        } catch (TypeMismatchException | ClassCastException e) {
            throw new TestSuiteException("test '" + test.name() + "' does not fit the signature: " + e.getMessage());
        } catch (RuntimeException | LinkageError e) {
            throw new TestSuiteException("test '" + test.name() + "' throws " + e + where(e));
        }
        Optional<String> invalid = valid(input);
        if (invalid.isPresent()) {
            throw new TestSuiteException("test '" + test.name() + "' is invalid: " + invalid.get());
        }
        return input;
    }

    private static String where(Throwable thrown) {
        for (StackTraceElement frame : thrown.getStackTrace()) {
            if ("Tests.java".equals(frame.getFileName())) {
                return " at Tests.java:" + frame.getLineNumber();
            }
        }
        return "";
    }

    private String written(List<Object> arguments) {
        var out = new StringBuilder("[");
        switch (signature) {
            case Signature.Function function ->
                writeArguments(function.method().name(), function.method().parameters(), arguments, out);
            case Signature.ClassOf type -> {
                if (arguments.size() != 1 || !(arguments.getFirst() instanceof Calls calls)) {
                    throw new TypeMismatchException("the input of a class is one construct(…).call(…)");
                }
                out.append('[');
                writeArguments(type.name(), type.constructor(), calls.constructor(), out);
                out.append(']');
                for (Calls.Call call : calls.calls()) {
                    Signature.Method method = type.method(call.method())
                            .orElseThrow(() -> new TypeMismatchException("there is no method " + call.method()));
                    out.append(",[\"").append(method.name()).append('"');
                    out.append(call.arguments().isEmpty() ? "" : ",");
                    writeArguments(method.name(), method.parameters(), call.arguments(), out);
                    out.append(']');
                }
            }
        }
        return out.append(']').toString();
    }

    private void writeArguments(String name, List<Parameter> parameters, List<Object> arguments, StringBuilder out) {
        if (arguments.size() != parameters.size()) {
            throw new TypeMismatchException(
                    name + " takes " + parameters.size() + " arguments, not " + arguments.size());
        }
        for (int i = 0; i < arguments.size(); i++) {
            out.append(i == 0 ? "" : ",");
            codec.write(parameters.get(i).type(), arguments.get(i), out);
        }
    }

    /// Returns the first constraint that the input violates, if any.
    Optional<String> valid(String input) {
        return call(valid, "valid", readInput(input));
    }

    boolean hasKnown() {
        return known != null;
    }

    /// The follow-up question for a valid input; empty if it's within the problem's standard version.
    Optional<String> followUp(String input) {
        return known == null ? Optional.empty() : call(known, "known", readInput(input));
    }

    private boolean isKnown(String input) {
        return followUp(input).isEmpty();
    }

    /// Runs the author's checker. Returns why the answer is wrong, or empty if it's right.
    Optional<String> check(String input, String expected, String actual) {
        if (check == null) {
            throw new TestSuiteException("Tests.java has no method check, which the checker any-valid needs");
        }
        List<@Nullable Object> arguments = readInput(input);
        arguments.add(readAnswer(expected));
        arguments.add(readAnswer(actual));
        return call(check, "check", arguments);
    }

    private Optional<String> call(Method method, String name, List<@Nullable Object> arguments) {
        try {
            method.invoke(suite, arguments.toArray());
            return Optional.empty();
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof InvalidInput invalid) {
                return Optional.of(String.valueOf(invalid.getMessage()));
            }
            throw new TestSuiteException(
                    name + " throws " + e.getCause() + (e.getCause() == null ? "" : where(e.getCause())));
        } catch (IllegalArgumentException | IllegalAccessException e) {
            throw new TestSuiteException("method "
                    + name
                    + " must take ("
                    + writtenParameters()
                    + (name.equals("check") ? ", expected, actual)" : ")"));
        }
    }

    private List<@Nullable Object> readInput(String input) {
        var in = new JsonReader(input);
        var arguments = new ArrayList<@Nullable Object>();
        switch (signature) {
            case Signature.Function function -> {
                in.expect('[');
                readArguments(function.method().parameters(), in, arguments, true);
                in.expect(']');
            }
            case Signature.ClassOf type -> arguments.add(readCalls(type, in));
        }
        return arguments;
    }

    private void readArguments(
            List<Parameter> parameters, JsonReader in, List<@Nullable Object> arguments, boolean first) {
        for (Parameter parameter : parameters) {
            if (!first) {
                in.expect(',');
            }
            first = false;
            arguments.add(inputs.read(parameter.type(), in));
        }
    }

    private Calls readCalls(Signature.ClassOf type, JsonReader in) {
        var constructor = new ArrayList<@Nullable Object>();
        in.expect('[');
        in.expect('[');
        readArguments(type.constructor(), in, constructor, true);
        in.expect(']');
        var calls = new ArrayList<Calls.Call>();
        while (!in.endOfArray(false)) {
            in.expect('[');
            String name = in.readString();
            var arguments = new ArrayList<@Nullable Object>();
            readArguments(type.method(name).orElseThrow().parameters(), in, arguments, false);
            in.expect(']');
            calls.add(new Calls.Call(name, present(arguments)));
        }
        return new Calls(present(constructor), calls);
    }

    private static List<Object> present(List<@Nullable Object> arguments) {
        var present = new ArrayList<Object>();
        for (Object argument : arguments) {
            if (argument != null) {
                present.add(argument);
            }
        }
        return present;
    }

    private @Nullable Object readAnswer(String answer) {
        var in = new JsonReader(answer);
        return switch (signature) {
            case Signature.Function function -> in.skip("null") ? null : inputs.read(function.answerType(), in);
            case Signature.ClassOf type -> readResults(in);
        };
    }

    /// Results of calls as plain values: numbers as Long or Double, strings, booleans, lists.
    private static List<@Nullable Object> readResults(JsonReader in) {
        return in.<@Nullable Object>readList(in::readAny);
    }
}
