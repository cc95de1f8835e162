package onsite.harness;

import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.exercise.Type;

/// Matches one class of a submission against a signature, by names and types.
final class SignatureMatcher {
    private final Class<?> type;
    private final String typeName;
    private final List<Signature.Method> asked;
    private final boolean isClass;
    private final SubmissionNodes nodes;
    private final ValueCodec codec;
    private final TypeCoercion coercion;
    private final Map<String, EntryPoint.Operation> operations = new HashMap<>();
    private final List<String> changes = new ArrayList<>();
    private final Optional<EntryPoint> entry;
    private int namesFound;

    /// Methods that another suggested change already renames.
    private final Set<Method> renamed = new HashSet<>();

    SignatureMatcher(Signature signature, MemoryClassLoader loader, String binaryName) {
        this.type = load(loader, binaryName);
        this.isClass = signature instanceof Signature.ClassOf;
        this.nodes = new SubmissionNodes(loader, binaryName);
        this.codec = new ValueCodec(nodes);
        this.coercion = new TypeCoercion(codec);
        if (signature instanceof Signature.ClassOf wanted) {
            String name = type.getSimpleName();
            boolean isAccepted = NameMatcher.alike(name, wanted.name())
                    || name.equals(NameMatcher.ADAPTER)
                    || wanted.knownAs().filter(name::equals).isPresent();
            this.typeName = isAccepted ? name : wanted.name();
            this.asked = wanted.methods();
            if (!isAccepted) {
                changes.add("rename class " + name + " to " + wanted.name());
            }
            asked.forEach(this::bind);
            this.entry = constructed(wanted.constructor());
        } else {
            this.typeName = type.getSimpleName();
            this.asked = ((Signature.Function) signature).methods();
            asked.forEach(this::bind);
            this.entry = constructed(List.of());
        }
    }

    private static Class<?> load(MemoryClassLoader loader, String name) {
        try {
            return loader.loadClass(name);
        } catch (ClassNotFoundException e) {
            throw new MissingEntryPointException("class " + name + " can't be loaded");
        }
    }

    /// Empty if the class doesn't match.
    Optional<EntryPoint> entry() {
        return entry;
    }

    /// The changes needed to make it match, as instructions to the candidate.
    List<String> changes() {
        return changes;
    }

    /// How many of the required methods exist by name.
    int namesFound() {
        return namesFound;
    }

    private Optional<EntryPoint> constructed(List<Parameter> asked) {
        List<Type> types = asked.stream().map(Parameter::type).toList();
        Class<?>[] classes = classes(types);
        Optional<Instantiator> found = Instantiator.of(type, has -> Arrays.equals(has, classes));
        java.lang.reflect.Type[] declared = null;
        if (found.isEmpty() && !asked.isEmpty()) {
            var fitting = new ArrayList<java.lang.reflect.Type[]>();
            found = Instantiator.of(type, has -> {
                boolean fits = areTaken(types, has);
                if (fits) {
                    fitting.add(has);
                }
                return fits;
            });
            declared = fitting.isEmpty() ? null : fitting.getFirst();
        }
        if (found.isEmpty()) {
            boolean isAbstract = Modifier.isAbstract(type.getModifiers());
            changes.add(
                    isAbstract
                            ? "make " + typeName + " a class that isn't abstract"
                            : "add a constructor " + typeName + JavaSignatures.parameters(asked));
        }
        return changes.isEmpty()
                ? Optional.of(new EntryPoint(
                        nodes, found.orElseThrow(), new EntryPoint.Parameters(types, declared), operations))
                : Optional.empty();
    }

    private void bind(Signature.Method asked) {
        List<Type> types = asked.parameters().stream().map(Parameter::type).toList();
        Class<?>[] classes = classes(types);
        List<Method> named = named(asked);
        namesFound += named.isEmpty() ? 0 : 1;
        // An overload with exactly the requested types comes before one that merely fits.
        named.sort(Comparator.comparing((Method method) -> !Arrays.equals(method.getParameterTypes(), classes))
                .thenComparing(method -> method.getName().startsWith("_")));
        // Among overloads, the one for a char is a helper.
        boolean takesChars = named.size() == 1;
        for (Method method : named) {
            boolean same = Arrays.equals(method.getParameterTypes(), classes);
            if ((same || areTaken(types, declared(method), takesChars)) && isReturned(asked, method)) {
                method.setAccessible(true);
                var parameters = new EntryPoint.Parameters(types, same ? null : declared(method));
                operations.put(asked.name(), new EntryPoint.Operation(access(method), parameters, asked.result()));
                return;
            }
        }
        changes.add(change(asked, types, named));
    }

    /// Generates a direct accessor only for class problems, whose methods are called many times per test.
    private MethodAccess access(Method method) {
        boolean direct = isClass
                && AccessorGenerator.canUse(Stream.of(method))
                && !method.getDeclaringClass().isInterface();
        try {
            return direct ? AccessorGenerator.method(method) : method::invoke;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /// The methods with exactly the requested name. If there are none, those whose name differs
    /// only in spelling or matches `knownAs`.
    private List<Method> named(Signature.Method asked) {
        List<Method> methods = methods(type);
        List<Method> named = new ArrayList<>(methods);
        named.removeIf(method -> !method.getName().equals(asked.name()));
        if (named.isEmpty()) {
            methods.removeIf(method -> !isCalled(method, asked));
            return methods;
        }
        return named;
    }

    private static boolean isCalled(Method method, Signature.Method asked) {
        return NameMatcher.alike(method.getName(), asked.name())
                || asked.knownAs()
                        .filter(known -> NameMatcher.alike(known, method.getName()))
                        .isPresent();
    }

    /// The type's own methods, then inherited ones, without those that the compiler adds.
    private static List<Method> methods(Class<?> type) {
        var methods = new ArrayList<Method>();
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            boolean own = each.equals(type);
            if (Objects.equals(each.getClassLoader(), type.getClassLoader())) {
                Arrays.stream(each.getDeclaredMethods())
                        .filter(method -> own || !Modifier.isPrivate(method.getModifiers()))
                        .forEach(methods::add);
            }
        }
        Arrays.stream(type.getMethods()).filter(Method::isDefault).forEach(methods::add);
        methods.removeIf(method -> method.isSynthetic() || Modifier.isAbstract(method.getModifiers()));
        return methods;
    }

    private boolean areTaken(List<Type> types, java.lang.reflect.Type[] declared) {
        return areTaken(types, declared, false);
    }

    private boolean areTaken(List<Type> types, java.lang.reflect.Type[] declared, boolean takesChars) {
        boolean taken = types.size() == declared.length;
        for (int i = 0; taken && i < declared.length; i++) {
            taken = coercion.isTaken(types.get(i), declared[i], takesChars);
        }
        return taken;
    }

    private boolean isReturned(Signature.Method asked, Method method) {
        return codec.classOf(asked.result()).equals(method.getReturnType())
                || coercion.isReturned(asked.result(), method.getGenericReturnType());
    }

    private static java.lang.reflect.Type[] declared(Executable method) {
        return method.getGenericParameterTypes();
    }

    private Class<?>[] classes(List<Type> types) {
        return types.stream().map(codec::classOf).toArray(Class<?>[]::new);
    }

    /// The instruction for fixing a missing method: what to write, and what it replaces.
    private String change(Signature.Method missing, List<Type> types, List<Method> named) {
        String line = JavaSignatures.of(missing);
        if (!named.isEmpty()) {
            return "change " + written(named.getFirst()) + " to " + line;
        }
        List<Method> others = methods(type);
        others.removeIf(method -> method.getName().equals("main")
                || Modifier.isPrivate(method.getModifiers())
                || renamed.contains(method)
                || asked.stream().anyMatch(other -> isCalled(method, other)));
        List<Method> fitting = new ArrayList<>(others);
        fitting.removeIf(method -> !areTaken(types, declared(method)) || !isReturned(missing, method));
        if (fitting.size() == 1) {
            renamed.add(fitting.getFirst());
            return "rename " + fitting.getFirst().getName() + " to " + missing.name();
        }
        if (others.size() == 1) {
            renamed.add(others.getFirst());
            return "change " + written(others.getFirst()) + " to " + line;
        }
        return "add " + line + " to class " + typeName;
    }

    private static String written(Method method) {
        return written(method.getGenericReturnType())
                + " "
                + method.getName()
                + Arrays.stream(declared(method))
                        .map(SignatureMatcher::written)
                        .collect(Collectors.joining(", ", "(", ")"));
    }

    private static String written(java.lang.reflect.Type declared) {
        return declared.getTypeName().replaceAll("[\\w.]+[.$]", "");
    }
}
