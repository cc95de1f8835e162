package onsite.harness;

import java.io.Writer;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;

/// A javac that reuses the JDK's symbols across compilations, as jshell does. That saves more than half of a small
/// compilation.
///
/// Wraps javac's internal `JavacTaskPool`, which needs reflection and a JVM started with `--add-exports`.
final class PooledCompiler {
    private static final String POOL = "com.sun.tools.javac.api.JavacTaskPool";

    private final Object pool;
    private final Method getTask;
    private final Object worker;

    private PooledCompiler() throws ReflectiveOperationException {
        Class<?> type = Class.forName(POOL);
        Class<?> workerType = Class.forName(POOL + "$Worker");
        this.pool = type.getConstructor(int.class).newInstance(1);
        this.getTask = Arrays.stream(type.getMethods())
                .filter(method -> method.getName().equals("getTask"))
                .findFirst()
                .orElseThrow(NoSuchMethodException::new);
        this.worker = Proxy.newProxyInstance(
                workerType.getClassLoader(),
                new Class<?>[] {workerType},
                (_, _, arguments) -> ((JavaCompiler.CompilationTask) Objects.requireNonNull(arguments)[0]).call());
    }

    /// Empty if this JVM doesn't allow it.
    static Optional<PooledCompiler> open() {
        try {
            return Optional.of(new PooledCompiler());
        } catch (ReflectiveOperationException _) {
            return Optional.empty();
        }
    }

    /// @param files must always be the same instance, because javac keeps using the first
    /// @return false on any failure; then use a fresh compiler to get the diagnostics
    boolean compiles(JavaFileManager files, List<String> options, List<JavaFileObject> sources) {
        try {
            var unread = new DiagnosticCollector<JavaFileObject>();
            return (Boolean) getTask.invoke(pool, Writer.nullWriter(), files, unread, options, null, sources, worker);
        } catch (ReflectiveOperationException | IllegalArgumentException _) {
            return false;
        }
    }
}
