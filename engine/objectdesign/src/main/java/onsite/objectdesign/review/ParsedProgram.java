package onsite.objectdesign.review;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.ParameterizedTypeTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/// The syntax trees of a candidate's classes and the interviewer's. Nothing is resolved: types are
/// known by their simple names.
///
/// @param own types that the candidate declared, including nested ones
/// @param given types of the interviewer
record ParsedProgram(List<DeclaredType> own, List<DeclaredType> given, SourcePositions positions) {
    /// Deeper nesting costs the parser and the rules far more time and memory than the code's length suggests.
    private static final int NESTING_MAX = 40;

    static ParsedProgram read(Map<String, String> files, Map<String, String> given) throws UnreadableCodeException {
        DesignReview.requireShort(files);
        if (files.values().stream().anyMatch(text -> nesting(text) > NESTING_MAX)) {
            throw UnreadableCodeException.tooDeep();
        }
        var javac = ToolProvider.getSystemJavaCompiler();
        try (var fileManager = javac.getStandardFileManager(null, null, null)) {
            // Otherwise, javac searches all of our jars for plugins, which takes far longer than parsing.
            fileManager.setLocation(StandardLocation.CLASS_PATH, List.of());
            var complaints = new DiagnosticCollector<JavaFileObject>();
            var sources = Stream.concat(
                            files.entrySet().stream().filter(file -> !given.containsKey(file.getKey())),
                            given.entrySet().stream())
                    .map(ParsedProgram::source)
                    .toList();
            var task = (JavacTask)
                    javac.getTask(new StringWriter(), fileManager, complaints, List.of("-proc:none"), null, sources);
            var own = new ArrayList<DeclaredType>();
            var theirs = new ArrayList<DeclaredType>();
            for (CompilationUnitTree unit : task.parse()) {
                String file = unit.getSourceFile().toUri().getPath().substring(1);
                new Types(file, unit, given.containsKey(file) ? theirs : own).scan(unit, null);
            }
            if (!complaints.getDiagnostics().isEmpty()) {
                var first = complaints.getDiagnostics().getFirst();
                String file = first.getSource().toUri().getPath().substring(1);
                throw UnreadableCodeException.syntaxError(file, first.getLineNumber());
            }
            return new ParsedProgram(own, theirs, Trees.instance(task).getSourcePositions());
        } catch (IOException e) {
            throw new UncheckedIOException(e); // the sources are in memory
        }
    }

    private static int nesting(String text) {
        int depth = 0;
        int most = 0;
        for (int i = 0; i < text.length(); i++) {
            switch (text.charAt(i)) {
                case '(', '{', '[' -> most = Math.max(most, ++depth);
                case ')', '}', ']' -> depth = Math.max(0, depth - 1);
                default -> {}
            }
        }
        return most;
    }

    private static JavaFileObject source(Map.Entry<String, String> file) {
        return SimpleJavaFileObject.forSource(URI.create("string:///" + file.getKey()), file.getValue());
    }

    private static final class Types extends TreeScanner<@Nullable Void, @Nullable Void> {
        private final String file;
        private final CompilationUnitTree unit;
        private final List<DeclaredType> types;
        private int depth;

        Types(String file, CompilationUnitTree unit, List<DeclaredType> types) {
            this.file = file;
            this.unit = unit;
            this.types = types;
        }

        @Override
        public @Nullable Void visitClass(ClassTree tree, @Nullable Void nothing) {
            if (!tree.getSimpleName().isEmpty()) {
                types.add(new DeclaredType(file, unit, tree, depth > 0));
            }
            depth++;
            super.visitClass(tree, null);
            depth--;
            return null;
        }
    }

    Stream<DeclaredType> all() {
        return Stream.concat(own.stream(), given.stream());
    }

    /// A type that the candidate declared.
    Optional<DeclaredType> own(String name) {
        return own.stream().filter(type -> type.name().equals(name)).findFirst();
    }

    /// Types of the candidate that extend or implement this one directly.
    List<DeclaredType> subtypes(DeclaredType type) {
        return own.stream()
                .filter(each -> each.supertypes().contains(type.name()))
                .toList();
    }

    DesignFlaw finding(DeclaredType type, Tree place, DesignPrinciple principle, String advice) {
        return new DesignFlaw(type.file(), line(type, place), principle, advice);
    }

    /// A declaration starts at its name or type, after annotations and modifiers.
    int line(DeclaredType type, Tree place) {
        Tree start = switch (place) {
            case MethodTree method when method.getReturnType() != null -> method.getReturnType();
            case VariableTree variable when variable.getType() != null -> variable.getType();
            default -> place;
        };
        long at = positions.getStartPosition(type.unit(), start);
        if (place instanceof ClassTree it && !it.getModifiers().getAnnotations().isEmpty()) {
            at = positions.getEndPosition(type.unit(), it.getModifiers()) + 1;
        }
        return (int) type.unit().getLineMap().getLineNumber(Math.max(0, at));
    }

    static boolean has(ModifiersTree modifiers, Modifier modifier) {
        return modifiers.getFlags().contains(modifier);
    }

    /// `List` for `java.util.List<Spot>`. Empty for `var`.
    static String simpleName(@Nullable Tree type) {
        String name = switch (type) {
            case null -> "";
            case ParameterizedTypeTree generic -> generic.getType().toString();
            default -> type.toString();
        };
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /// Such as `park()`.
    static String name(MethodTree method) {
        return method.getName().contentEquals("<init>") ? "the constructor" : method.getName() + "()";
    }
}
