package onsite.app.exercises.coding.completion;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.harness.DefaultImports;

/// Lists Java's members by reflection: submissions run on the same JDK as Onsite.
final class JavaLibrary {
    private JavaLibrary() {}

    static List<LibraryMember> members() {
        // Exceptions are a quarter of the types, and all have the same members.
        return Stream.concat(
                        types().filter(type -> !Throwable.class.isAssignableFrom(type)), Stream.of(Map.Entry.class))
                .flatMap(JavaLibrary::members)
                .toList();
    }

    /// The public top-level types that need no import.
    static Stream<Class<?>> types() {
        return Stream.concat(Stream.of("java.lang"), DefaultImports.PACKAGES.stream())
                .flatMap(JavaLibrary::typesOf)
                .filter(type -> Modifier.isPublic(type.getModifiers())
                        && !type.isAnnotationPresent(Deprecated.class)
                        && !isPreview(type));
    }

    private static Stream<Class<?>> typesOf(String packageName) {
        Path folder = Path.of(URI.create("jrt:/java.base/" + packageName.replace('.', '/')));
        try (Stream<Path> files = Files.list(folder)) {
            List<String> names = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("\\w+\\.class"))
                    .map(name -> packageName + "." + name.replace(".class", ""))
                    .sorted()
                    .toList();
            return names.stream().map(name -> Class.forName(Object.class.getModule(), name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The judge doesn't enable preview features. Their annotation exists only in the class file.
    private static boolean isPreview(Class<?> type) {
        try (InputStream in = type.getResourceAsStream(type.getSimpleName() + ".class")) {
            return ClassFile.of()
                    .parse(in.readAllBytes())
                    .findAttribute(Attributes.runtimeInvisibleAnnotations())
                    .stream()
                    .flatMap(attribute -> attribute.annotations().stream())
                    .anyMatch(
                            annotation -> annotation.classSymbol().displayName().equals("PreviewFeature"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<LibraryMember> members(Class<?> type) {
        return Stream.concat(
                Stream.of(type.getMethods())
                        .filter(method -> method.getDeclaringClass() != Object.class
                                && !method.isAnnotationPresent(Deprecated.class))
                        .sorted(Comparator.comparing(Method::isBridge)
                                .thenComparingInt(Method::getParameterCount)
                                .thenComparing(method -> !method.toString().contains("(int")) // the usual overload
                                .thenComparing(Method::toString))
                        .map(method -> member(type, method, parameters(method), method.getGenericReturnType())),
                Stream.of(type.getFields()).map(field -> member(type, field, "", field.getGenericType())));
    }

    private static LibraryMember member(Class<?> type, Member member, String detail, Type returns) {
        String owner = type.getSimpleName() + (Modifier.isStatic(member.getModifiers()) ? "" : "#");
        return new LibraryMember(owner, member.getName(), detail, simpleName(returns));
    }

    private static String parameters(Method method) {
        return Stream.of(method.getGenericParameterTypes())
                .map(type -> simpleName(type).replaceAll("<.*>", ""))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static String simpleName(Type type) {
        return type.getTypeName().replaceAll("\\w+[.$]", "");
    }
}
