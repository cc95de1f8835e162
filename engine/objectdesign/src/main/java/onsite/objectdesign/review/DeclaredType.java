package onsite.objectdesign.review;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/// A type in source code.
///
/// @param nested whether it's declared inside another type
record DeclaredType(String file, CompilationUnitTree unit, ClassTree tree, boolean nested) {
    String name() {
        return tree.getSimpleName().toString();
    }

    boolean isInterface() {
        return tree.getKind() == Tree.Kind.INTERFACE;
    }

    boolean isClass() {
        return tree.getKind() == Tree.Kind.CLASS;
    }

    /// The names of the types that it extends or implements.
    List<String> supertypes() {
        return Stream.concat(Stream.ofNullable(tree.getExtendsClause()), tree.getImplementsClause().stream())
                .map(ParsedProgram::simpleName)
                .toList();
    }

    /// Returns the methods, excluding constructors.
    List<MethodTree> methods() {
        return members(MethodTree.class)
                .filter(method -> !method.getName().contentEquals("<init>"))
                .toList();
    }

    List<MethodTree> constructors() {
        return members(MethodTree.class)
                .filter(method -> method.getName().contentEquals("<init>"))
                .toList();
    }

    List<MethodTree> constructorsAndMethods() {
        return Stream.concat(constructors().stream(), methods().stream()).toList();
    }

    /// Returns the instance fields.
    List<VariableTree> fields() {
        return members(VariableTree.class)
                .filter(field -> !ParsedProgram.has(field.getModifiers(), Modifier.STATIC))
                .toList();
    }

    /// Returns the static fields, including constants.
    List<VariableTree> statics() {
        return members(VariableTree.class)
                .filter(field -> ParsedProgram.has(field.getModifiers(), Modifier.STATIC))
                .toList();
    }

    /// Returns the enum constants; empty if this isn't an enum.
    Set<String> constants() {
        return tree.getKind() == Tree.Kind.ENUM
                ? members(VariableTree.class)
                        .filter(field -> ParsedProgram.has(field.getModifiers(), Modifier.STATIC)
                                && field.getType() instanceof IdentifierTree type
                                && type.getName().contentEquals(name())
                                && field.getInitializer() instanceof NewClassTree)
                        .map(field -> field.getName().toString())
                        .collect(Collectors.toSet())
                : Set.of();
    }

    private <T extends Tree> Stream<T> members(Class<T> kind) {
        return tree.getMembers().stream().filter(kind::isInstance).map(kind::cast);
    }
}
