package onsite.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Names that code of candidates and authors can use, one for each overload.
final class CodeNames {
    /// Lists the members of a module's replacement, such as `threading.Lock.acquire(timeout)`.
    private static final String PYTHON = """
            import inspect, sys, types
            class Limits(types.ModuleType):  # generated for each run
                __getattr__ = lambda self, name: 1
            sys.modules["limits"] = Limits("limits")
            sys.path.insert(0, sys.argv[1])
            import asyncio_standins, tasks, weaver
            for name in asyncio_standins._REAL:
                print(f"asyncio.{name}")
            for module, stand_in in weaver.MODULES.items():
                for name, value in vars(stand_in).items():
                    if name.startswith("_") or value is getattr(asyncio_standins.asyncio, name, None):
                        continue
                    print(f"{module}.{name}")
                    for parent in value.__mro__ if inspect.isclass(value) else ():
                        if "standins" in parent.__module__ or parent.__module__ == "futures":
                            for member in vars(parent):
                                if not member.startswith("_"):
                                    print(f"{module}.{name}.{member}")
            """;

    private static final Pattern GO_METHOD =
            Pattern.compile("func \\((?:\\w+ )?\\*?(onsite\\w+)(?:\\[\\w+])?\\) ([A-Z]\\w*)");

    private CodeNames() {}

    /// What other packages can use of a class.
    static NavigableSet<String> ofClass(Class<?> type) {
        Stream<Member> members = Stream.of(
                        type.getDeclaredConstructors(), type.getDeclaredMethods(), type.getDeclaredFields())
                .flatMap(Arrays::stream);
        Stream<String> names = members.filter(member -> !member.isSynthetic())
                .filter(member -> isVisible(member.getModifiers()))
                .map(CodeNames::name);
        Stream<String> types = Arrays.stream(type.getDeclaredClasses())
                .filter(inner -> isVisible(inner.getModifiers()))
                .map(Class::getSimpleName);
        return Stream.concat(names, types)
                .map(name -> type.getName() + " " + name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isVisible(int modifiers) {
        return (modifiers & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0;
    }

    private static String name(Member member) {
        String types = member instanceof Executable executable
                ? Stream.of(executable.getParameterTypes())
                        .map(Class::getSimpleName)
                        .collect(Collectors.joining(", ", "(", ")"))
                : "";
        String result =
                member instanceof Method method ? " " + method.getReturnType().getSimpleName() : "";
        String name = member instanceof Constructor<?> ? "new" : member.getName();
        return name + types + result;
    }

    /// @param folder with the modules that replace those of Python
    static NavigableSet<String> ofPython(Path folder) throws IOException {
        Process process = new ProcessBuilder("python3", "-B", "-c", PYTHON, folder.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var lines = process.inputReader().lines()) {
            return lines.collect(Collectors.toCollection(TreeSet::new));
        }
    }

    /// @param folder with the types that replace those of Go, and their names in `weaver`
    static NavigableSet<String> ofGo(Path folder) throws IOException {
        NavigableSet<String> names = new TreeSet<>();
        Pattern.compile("\"(?!onsite)([\\w/.]+)\"")
                .matcher(Files.readString(folder.resolve("weaver/names.go")))
                .results()
                .map(name -> name.group(1))
                .forEach(names::add);
        try (Stream<Path> files = Files.list(folder)) {
            files.filter(file -> file.toString().endsWith(".go"))
                    .map(CodeNames::read)
                    .flatMap(text -> GO_METHOD.matcher(text).results())
                    .map(method -> method.group(1) + "." + method.group(2))
                    .map(name -> name.replaceFirst("^onsite", ""))
                    .forEach(names::add);
        }
        return names;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Prints the names, for the records.
    public static void main(String[] words) throws Exception {
        NavigableSet<String> names = switch (words[0]) {
            case "python" -> ofPython(Path.of(words[1]));
            case "go" -> ofGo(Path.of(words[1]));
            default -> {
                NavigableSet<String> all = new TreeSet<>();
                for (String type : words) {
                    all.addAll(ofClass(Class.forName(type)));
                }
                yield all;
            }
        };
        names.forEach(IO::println);
    }
}
