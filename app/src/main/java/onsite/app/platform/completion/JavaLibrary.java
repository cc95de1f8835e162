package onsite.app.platform.completion;

import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists Java's members by reflection: submissions run on the same JDK as Onsite.
final class JavaLibrary {
    private static final List<String> PACKAGES = List.of(
            "java.lang",
            "java.util",
            "java.util.stream",
            "java.util.concurrent",
            "java.util.concurrent.atomic",
            "java.util.concurrent.locks",
            "java.math",
            "java.io");
    private static final String TYPES = """
            String StringBuilder Math Integer Long Double Character System PrintStream BigInteger BigDecimal
            Arrays Collections Objects Comparator Optional Random Iterator Collection List ArrayList LinkedList Queue
            Deque ArrayDeque Stack PriorityQueue BitSet Set HashSet LinkedHashSet NavigableSet TreeSet Map Map$Entry
            HashMap LinkedHashMap SortedMap NavigableMap TreeMap Stream IntStream Collectors Thread ConcurrentHashMap
            BlockingQueue Semaphore CountDownLatch AtomicInteger AtomicLong AtomicReference Lock ReentrantLock Condition
            """;

    private JavaLibrary() {}

    static List<LibraryMember> members() {
        return types().flatMap(JavaLibrary::members).toList();
    }

    static Stream<Class<?>> types() {
        return Stream.of(TYPES.split("\\s+"))
                .flatMap(name -> PACKAGES.stream()
                        .flatMap(
                                each -> Stream.ofNullable(Class.forName(Object.class.getModule(), each + "." + name))));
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
